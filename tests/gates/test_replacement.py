# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of replace_node when one of three members gets a new address."""

import pytest
from support.plays.gate_checks import active_instances, deploy

CHANGE = "Change the member and wait for sync"
HOOK = "Run the hook"


@pytest.mark.processes
def test_only_the_new_host_starts_and_runs_its_hooks(hosts):
    deploy(hosts, cart=3)
    hosts.replace_host("n2")
    hook = hosts.folder / "hook.yml"
    hook.write_text(f"- {{name: {HOOK}, debug: {{}}}}")
    hosts.variables.update(aether_before_member=str(hook), aether_after_member=str(hook))

    options = ["-e", "aether_replace=n2", "-e", "aether_confirm_dead=n2"]
    run = hosts.run("pragmatica.aether.replace_node", *options)

    assert (run.code, run.started) == (0, ["n2"])
    done = [(r.host, r.task) for r in run.results if r.task in (CHANGE, HOOK)]
    assert done == [("n2", HOOK), ("n2", CHANGE), ("n2", HOOK)]
    assert active_instances(hosts) == 3
    assert not any(hosts[name].read("/opt/aether/unfinished-step") for name in hosts.names)
