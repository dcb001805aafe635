# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A step is done when its patches, its after-hook and its return to the balancer are done."""

import re

from lab import Lab

THREE = ["n1", "n2", "n3"]
FILES = {
    "hook.yml": """
- fail:
  when: broken == aether_hook
- include_role: {name: lb}
""",
    "roles/lb/tasks/main.yml": """
- {command: "true", delegate_to: "{{ aether_member }}", notify: log}
""",
    "roles/lb/handlers/main.yml": """
- name: log
  shell: echo {{ aether_hook }} {{ aether_action }} {{ aether_member }} >> {{ log }}
  delegate_to: localhost
""",
    "patch.yml": """
- fail:
  when: broken == 'patch'
- shell: echo patch {{ ansible_facts.system }} {{ aether_member }} >> {{ log }}
  delegate_to: localhost
""",
}


def test_a_resumed_run_does_what_is_left_of_a_step(tmp_path):
    for name, content in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(content)
    log = tmp_path / "log"
    variables = {
        "aether_graceful": True,
        "aether_balancer_delay": 0,
        "aether_before_member": "hook.yml",
        "aether_after_member": "hook.yml",
        "aether_maintenance_tasks": "patch.yml",
        "aether_reboot": "never",
        "log": str(log),
    }
    with Lab("t-resume", THREE, tmp_path, time_factor=0.2, formation="ok") as lab:

        def patch(broken, *options):
            log.write_text("")
            options = ("--limit", "n2,n3", "-e", f"broken={broken}", *options)
            lab.play("rolling_reboot", THREE, *options, ok=not broken, **variables)
            return log.read_text().splitlines()

        lab.play("site", THREE)
        assert patch("patch") == ["before reboot n2"]
        resume = re.search(r"-e aether_since=\S+Z", lab.results[-1].text)[0].split()
        assert patch("after", *resume) == ["before reboot n2", "patch Linux n2"]
        started = lab.started("n2")
        step_of_n3 = ["before reboot n3", "patch Linux n3", "after reboot n3"]
        assert patch("", *resume) == ["after reboot n2", *step_of_n3]
        assert lab.started("n2") == started
        for host in THREE:
            lab.pool.exec(host, "test", "!", "-e", "/opt/aether/unfinished-step")
