# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A folder in place of a host, with a systemctl that only notes what it is asked."""

from __future__ import annotations

import getpass
import grp
import os

from support.hosts.modules import call

SYSTEMCTL = """#!/bin/sh
case "$1" in
  show) cat %(folder)s/properties ;;
  *) echo "$*" >> %(folder)s/asked; test ! -e %(folder)s/ends_at_once ;;
esac
"""
PROPERTIES = {
    "LoadState": "loaded",
    "ActiveState": "inactive",
    "SubState": "dead",
    "MainPID": "0",
    "ExecMainCode": "0",
    "ExecMainStatus": "0",
    "InvocationID": "",
    "ControlGroup": "",
    "ExecStart": "",
    "WorkingDirectory": "/",
    "NeedDaemonReload": "no",
    "UnitFileState": "disabled",
}


class Machine:
    """A host with two releases, whose files all are in one folder."""

    def __init__(self, folder):
        self.folder, self.install_dir = folder, folder / "opt"
        folder.chmod(0o755)
        for release in ("old", "new"):
            (self.install_dir / "releases" / release).mkdir(parents=True)
        (folder / "bin").mkdir()
        systemctl = folder / "bin" / "systemctl"
        systemctl.write_text(SYSTEMCTL % {"folder": folder}, encoding="utf-8")
        systemctl.chmod(0o755)
        self.systemd()

    def systemd(self, **differs):
        """What systemd says of the service from now on."""
        lines = ["%s=%s" % item for item in dict(PROPERTIES, **differs).items()]
        (self.folder / "properties").write_text("\n".join(lines), encoding="utf-8")

    def file(self, name, content, **more):
        me, group = getpass.getuser(), grp.getgrgid(os.getegid()).gr_name
        path = str(self.folder / name)
        return dict({"path": path, "content": content, "owner": me, "group": group}, **more)

    def run(self, check_mode=False, fails=False, **options):
        """(the module's answer, the commands that it gave to systemctl)."""
        asked = self.folder / "asked"
        asked.write_text("", encoding="utf-8")
        given = dict({"install_dir": str(self.install_dir), "timeout": 0, "settle": 0}, **options)
        given["_ansible_diff"] = True
        code, answer = call("_aether_service", check_mode, **given)
        assert bool(code) == fails, answer
        answer.pop("_ansible_new_secrets", None)  # for the controller, since ansible-core 2.22
        return answer, asked.read_text(encoding="utf-8").splitlines()

    def read(self, name):
        return (self.folder / name).read_text(encoding="utf-8")

    def current(self):
        return os.path.basename(os.readlink(self.install_dir / "current"))
