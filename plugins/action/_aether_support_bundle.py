# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members, and writes the support bundle on the controller.

The secrets are removed here, because only the controller knows those of the inventory.
"""

from __future__ import annotations

import io
import json
import os
import re
import tarfile
import time
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError

from ..module_utils.api.redaction import Redactor
from ..module_utils.basics.brevity import brief
from ..module_utils.basics.errors import Data, with_code
from ..module_utils.basics.files import replacing
from ..module_utils.basics.times import stamp
from ..module_utils.host import support
from ..module_utils.host.system.machine import read_text
from ..plugin_utils.hosts.facts import for_plan
from ..plugin_utils.hosts_action import HostsAction
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.jobs import job_of
from ..plugin_utils.inventory.known_secrets import known_secrets
from ..plugin_utils.inventory.paths import refuse_inside_collection
from ..plugin_utils.plain import plain
from ..plugin_utils.report.change_report import why_not_writable
from ..plugin_utils.run_state import HostResults


class ActionModule(HostsAction):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        given, check_mode = self._task.args, self._task.check_mode
        inventory = Inventory(task_vars, self._templar.template)
        job = job_of(inventory.here)
        folder = os.path.expanduser(given.get("directory") or job.place_of("aether-support"))
        refuse_inside_collection(folder)
        wrong = "" if check_mode else why_not_writable(folder, mode=0o700)
        if wrong:
            text = "The controller cannot write to %s: %s. Set aether_bundle_dir."
            return {"failed": True, "msg": with_code(text % (folder, wrong), "bad_input")}
        try:
            cluster = super().run(tmp, task_vars)
        except AnsibleError as error:  # continue: the reports of the hosts may show the reason
            cluster = {"msg": str(error)}
        redactor = Redactor(known_secrets(inventory))
        hosts = for_plan(inventory)
        for host in hosts:
            results = HostResults(inventory.variables_of(host["host"]))
            host["look"] = plain(results.inspection)
            host["report"] = plain(results.support_report)
        found = [redactor.text(sentence) for sentence in support.findings(hosts, cluster)]
        path, message = "", "No bundle is written in check mode."
        if not check_mode:
            name = re.sub(r"[^\w.-]", "_", str(given.get("cluster") or "aether"))
            name += "-" + stamp()
            stopped = read_text(given.get("stopped") or "")
            files = support.files(name, found, hosts, cluster, stopped)
            path = _write(folder, name, files, redactor)
            text = "The support bundle is %s. Its file README.md begins with what looks wrong."
            message = text % path
        result = brief({"changed": False, "findings": found, "path": path, "msg": message})
        return {**result, "warnings": job.warnings(path, "aether_bundle_dir") if path else []}


def _write(folder: str, name: str, files: Mapping[str, Any], redactor: Redactor) -> str:
    """The path of the archive, which only its owner may read."""
    path = os.path.join(folder, name + ".tar.gz")
    with replacing(path, concurrent=True) as file, tarfile.open(path, "w:gz", file) as archive:
        for member, content in files.items():
            if isinstance(content, str):
                text = redactor.text(content)
            else:
                text = json.dumps(redactor.document(content), indent=1, ensure_ascii=False)
            encoded = (text + "\n").encode("utf-8", "replace")
            entry = tarfile.TarInfo("%s/%s" % (name, member))
            entry.size, entry.mode, entry.mtime = len(encoded), 0o600, int(time.time())
            archive.addfile(entry, io.BytesIO(encoded))
    return path
