# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts on this machine, each with a systemctl that starts and stops its simulated node."""

import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

# A host runs modules with this Python, so that they find its own systemctl and journalctl.
PYTHON = '#!/bin/sh\nPATH="%s:$PATH" exec %s "$@"\n'
SYSTEMCTL = (
    '#!/bin/sh\nexec %s -c "import sys, urllib.request as u;'
    ' print(u.urlopen(sys.argv[1]).read().decode())" "%s/%s/$1"\n'
)
JOURNALCTL = "#!/bin/sh\n"
SHOWN = """LoadState=loaded
ActiveState=%s
SubState=%s
MainPID=%d
ExecMainCode=0
ExecMainStatus=0
InvocationID=
ControlGroup=
WorkingDirectory=/
NeedDaemonReload=no
UnitFileState=enabled
"""


class Systemd(ThreadingHTTPServer):
    """Answers every host's systemctl.

    ``done``: what was asked to change, as (command, node, members that run meanwhile).
    ``broken``: whether nodes fail to start.
    """

    def __init__(self, cluster):
        super().__init__(("127.0.0.1", 0), Request)
        self.cluster, self.running, self.done = cluster, set(cluster.ids), []
        self.broken = False
        self.address = "http://127.0.0.1:%d" % self.server_port

    def run(self, node, command):
        if command == "show":
            runs = node in self.running
            return SHOWN % (
                "active" if runs else "inactive",
                "running" if runs else "dead",
                os.getpid() if runs else 0,
            )
        if command in ("stop", "restart", "reboot") and node in self.running:
            self.cluster.stop(node)
            self.running.remove(node)
        self.done.append((command, node, sorted(self.running)))
        if (
            command in ("start", "restart", "reboot")
            and node not in self.running
            and not self.broken
        ):
            self.cluster.start(node)
            self.running.add(node)
        return ""


class Request(BaseHTTPRequestHandler):
    def do_GET(self):
        node, command = self.path.strip("/").split("/")
        answer = self.server.run(node, command).encode()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(answer)

    def log_message(self, *unused):
        pass


def script(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    path.chmod(0o755)
    return str(path)


def host(folder, cluster, systemd, node):
    """The inventory variables of one host, with the programs that it has."""
    place = folder / node
    script(place / "systemctl", SYSTEMCTL % (sys.executable, systemd.address, node))
    script(place / "journalctl", JOURNALCTL)
    return {
        "ansible_connection": "local",
        "ansible_become_method": "ansible.builtin.su",
        "ansible_python_interpreter": script(place / "python", PYTHON % (place, sys.executable)),
        "ansible_host": "127.0.0.1",
        "aether_cluster_port": cluster.ports[node][0],
        "aether_management_port": cluster.ports[node][1],
    }
