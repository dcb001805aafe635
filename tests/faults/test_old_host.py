# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member that still serves moves to another host."""

from lab import Lab

THREE = ["n1", "n2", "n3"]
AFTER = ["n1", "n2", "n4"]
HOOK = """
- name: Note the call
  ansible.builtin.shell: >-
    echo {{ pool }} {{ aether_hook }} {{ aether_action }} $(systemctl is-active aether) >> /hooks
"""


def test_a_member_moves_gracefully_and_with_hooks(tmp_path):
    hook = tmp_path / "hook.yml"
    hook.write_text(HOOK)
    with Lab("t-oldhost", [*THREE, "n4"], tmp_path, time_factor=0.3) as lab:
        lab.form(THREE)
        instances = lab.active("n2")
        # Variables of the group, which the old host has left.
        lab.variables.update(aether_graceful=True, aether_balancer_delay=0, pool="shop")
        lab.variables.update(aether_before_member=str(hook), aether_after_member=str(hook))
        lab.variables["of_other_plays"] = "{{ undefined_here }}"
        given = {"aether_replace": "n3", "aether_old_host": "n3"}
        moving = {"ids": {"n4": "n3"}, "others": ["n3"], "given": given}
        lab.play("replace_node", AFTER, "--check", **moving)
        assert lab.runs("n3")
        lab.play("replace_node", AFTER, **moving)
        calls = lab.pool.exec("n3", "cat", "/hooks").stdout.splitlines()
        assert calls == ["shop before stop active", "shop after stop inactive"]
        assert lab.pool.exec("n3", "systemctl", "start", "aether", check=False).returncode != 0
        assert lab.has_state("n4")
        assert lab.active("n2") == instances
