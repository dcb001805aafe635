# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""On ansible-core 2.18, a task warns if its module begins with _ and has no action plugin."""

from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]


def test_each_private_module_has_an_action_plugin():
    runtime = yaml.safe_load((ROOT / "meta" / "runtime.yml").read_text(encoding="utf-8"))
    routes = runtime["plugin_routing"]["modules"]
    routed = {name for name, route in routes.items() if "action_plugin" in route}
    own = {path.stem for path in (ROOT / "plugins" / "action").glob("*.py")}
    private = {path.stem for path in (ROOT / "plugins" / "modules").glob("_aether*.py")}
    assert private - own - routed == set(), "route them to ansible.builtin.normal in runtime.yml"
