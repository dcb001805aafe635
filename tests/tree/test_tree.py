# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What must hold for the tree as a whole."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.doc_fragments.connection import ModuleDocFragment
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.planner import forming_steps
from yaml_parts import mappings
from ansible_collections.pragmatica.aether.plugins.modules import _aether_host_info, _aether_preflight_info

ROOT = Path(__file__).resolve().parents[2]
CODE = (".py", ".yml", ".yaml", ".java", ".sh")


def tracked():
    names = subprocess.run(["git", "ls-files", "-co", "--exclude-standard"], cwd=ROOT, capture_output=True, text=True, check=True).stdout.splitlines()
    return [ROOT / n for n in names if (ROOT / n).is_file()]


LICENCE = ("Copyright: Contributors to the pragmatica.aether project", "GNU General Public License v3.0+", "SPDX-License-Identifier: GPL-3.0-or-later")
# Texts, for which LICENSE speaks; what was recorded, and what antsibull-changelog keeps.
WITHOUT_HEADER = ("*.md", "*.rst", "LICENSE", "tests/recordings/*/*", "tests/recordings/*/*/*", "tests/stored/*.gz", "tests/stored/*/*/*", "tests/stored/*/*/*/*", "writes/*.txt", "tests/released/*.txt", "*.service", "changelogs/changelog.yaml", "changelogs/fragments/*")


def test_every_file_says_its_licence():
    """As REUSE wants it: who, and which licence as SPDX, in the first lines."""
    headed = [p for p in tracked() if not any(p.relative_to(ROOT).match(pattern) for pattern in WITHOUT_HEADER) and p.stat().st_size]
    assert len(headed) > 200
    without = [str(p.relative_to(ROOT)) for p in headed if not all(line in p.read_bytes()[:600].decode("utf-8", "replace") for line in LICENCE)]
    assert without == []


def test_no_line_of_the_plugins_is_longer_than_160_columns():
    # As ansible-test's pep8 wants it, which takes longer to say so.
    lines = [(str(p.relative_to(ROOT)), n) for p in tracked() if p.suffix == ".py" and "plugins" in p.parts for n, t in enumerate(p.read_text(encoding="utf-8").splitlines(), 1) if len(t) > 160]
    assert lines == []


def test_requirements_have_floors():
    """Only httpx has an upper bound, because the client cannot work with httpx 1."""
    lines = [text.partition(";")[0].strip() for text in (ROOT / "requirements.txt").read_text(encoding="utf-8").splitlines() if not text.startswith("#")]
    assert lines and all(re.fullmatch(r"[a-z0-9-]+>=[0-9.]+|httpx>=[0-9.]+,<1", text) and not text.startswith("ansible") for text in lines), lines


def test_no_path_of_one_machine_is_in_the_tree():
    home = re.compile(r"/(?:home|Users)/[a-z]+/|/ro" + r"ot/\.(?!ssh)|/wo" + r"rk/|/fa" + r"rm/")
    found = [str(p.relative_to(ROOT)) for p in tracked() if p.suffix in CODE + (".md", ".cfg", ".ini", ".toml", ".txt") and home.search(p.read_text(encoding="utf-8", errors="ignore"))]
    assert found == []


def test_every_role_has_a_readme_and_an_argument_spec_that_names_its_defaults():
    roles = sorted(p for p in (ROOT / "roles").iterdir() if p.is_dir())
    assert roles
    for role in roles:
        assert (role / "README.md").read_text(encoding="utf-8").startswith("# ")
        spec = yaml.safe_load((role / "meta" / "argument_specs.yml").read_text(encoding="utf-8"))["argument_specs"]
        options = {name for entry in spec.values() for name in entry.get("options", {})}
        path = role / "defaults" / "main.yml"
        defaults = yaml.safe_load(path.read_text(encoding="utf-8")) if path.exists() else {}
        assert set(defaults) <= options, (role.name, set(defaults) - options)
        assert all(name.startswith("aether_") for name in options)


# Given from one play to another, which no user does.
BETWEEN_PLAYS = {"aether_play"}
FOR_HOOKS = {"aether_action", "aether_hook", "aether_member"}


def test_every_variable_is_described_and_every_description_is_of_one_that_is_read():
    """Of roles in their argument specs, of plays and plugins in meta/variables.yml; where one is read: in tasks, templates, plays and plugins."""
    specs = [yaml.safe_load(p.read_text(encoding="utf-8"))["argument_specs"] for p in (ROOT / "roles").glob("*/meta/argument_specs.yml")]
    of_roles = {name: option for spec in specs for entry in spec.values() for name, option in entry.get("options", {}).items()}
    plays = yaml.safe_load((ROOT / "meta" / "variables.yml").read_text(encoding="utf-8"))
    assert set(plays) - {"every play"} <= {p.stem for p in (ROOT / "playbooks").glob("*.yml")}
    of_plays = {name: option for options in plays.values() for name, option in options.items()}
    assert len(of_plays) == sum(map(len, plays.values())) and not set(of_roles) & set(of_plays)
    assert all(option.get("type") and option.get("description") for option in [*of_roles.values(), *of_plays.values()])
    not_only_variables = {p.stem for p in (ROOT / "plugins" / "modules").glob("*.py")} | {p.name for p in (ROOT / "roles").iterdir()} | {"aether_nodes"}
    not_only_variables.add("aether_confirm")  # a guess of users, for which a message suggests aether_yes
    not_only_variables.add("aether_schema_history")  # Aether's table of the migrations that have run
    # Files of roles, and what the exporter measures.
    not_only_variables |= {p.name.partition(".")[0] for p in (ROOT / "roles").glob("*/[ft]*/*") if p.parent.name in ("files", "templates")}
    metrics = (ROOT / "roles" / "aether_monitoring" / "files" / "exporter" / "metrics.py").read_text(encoding="utf-8")
    not_only_variables |= set(re.findall(r'^ +"(aether_[a-z_]+)": ', metrics, re.M))
    read, described = set(), set(of_roles) | set(of_plays) | BETWEEN_PLAYS | FOR_HOOKS
    for path in tracked():
        place = path.relative_to(ROOT).parts
        if place[0] not in ("playbooks", "roles", "plugins") or {"meta", "defaults", "doc_fragments"} & set(place) or path.suffix not in (".py", ".yml", ".j2"):
            continue
        text = re.sub(r"(?m)^\s*#.*", "", path.read_text(encoding="utf-8"))
        read |= set(re.findall(r"(?<![\w./])aether_(?!_)[a-z0-9_]*[a-z0-9]\b", text))
        # In plugin_utils, files of nodes and programs read variables without their beginning.
        short = set(re.findall(r'\b(?:self|node|config)\["([a-z_]+)"\]|\bof\("([a-z_]+)"\)', text)) if place[1] == "plugin_utils" else ()
        read |= {prefix + name for pair in short for name in pair if name for prefix in ("aether_", "aether_monitoring_")} & described
        if place[0] == "playbooks":
            read |= set(re.findall(r"{{ ([a-z]\w+) \| default\(omit\b", text))
    # Each option of the connection has a variable of its name (plugin_utils/inventory/cluster.py).
    connection = yaml.safe_load(ModuleDocFragment.DOCUMENTATION)["options"]
    read |= {"aether_" + option for option in connection} - {"aether_endpoints", "aether_members", "aether_minted_certificates"}
    read.add("aether_monitoring_api")  # both of its values mean the same
    # So have the options of the modules that look at hosts.
    read |= {"aether_" + option for option in {**_aether_host_info.ARGUMENT_SPEC, **_aether_preflight_info.ARGUMENT_SPEC}} & described
    assert (read - not_only_variables - described, described - read) == (set(), set())


def test_serial_plays_stop_on_a_failed_and_on_an_unreachable_host():
    """One host at a time, and max_fail_percentage 0. aether_node also refuses to go on without a host that was lost."""
    plays = [play for path in sorted((ROOT / "playbooks").rglob("*.yml")) for play in mappings(yaml.safe_load(path.read_text(encoding="utf-8"))) if "serial" in play]
    assert plays
    # Only the founders of a new cluster may start at once.
    for size in (3, 5, 7, 9):
        actions = [step.action for step in forming_steps([f"n{n}" for n in range(size)], 1)]
        assert actions == ["form"] * 3 + ["join"] * (size - 3)
    for play in plays:
        serial = [3, 1] if "planned(1, anew=true)" in str(play.get("vars")) else 1
        assert (play["serial"], play["max_fail_percentage"]) == (serial, 0), play["name"]


def test_every_playbook_fails_without_the_cluster():
    """Ansible skips a play that finds no hosts, and reports success."""
    for path in sorted((ROOT / "playbooks").glob("*.yml")):
        first, *others = yaml.safe_load(path.read_text(encoding="utf-8"))
        if any("aether_nodes" in str(play.get("hosts")) for play in others):
            needed = "require_cluster.yml" if path.name in ("check_inventory.yml", "support_bundle.yml") else "check_inventory.yml"
            assert first["ansible.builtin.import_playbook"] == needed, path.name


@pytest.mark.lengthy
def test_the_tarball_holds_what_a_user_needs_and_nothing_else(tmp_path):
    import tarfile

    galaxy = str(Path(sys.executable).with_name("ansible-galaxy"))
    # A user's environment: with this clone's own, galaxy would find the collection installed already.
    user = {"PATH": "/usr/bin:/bin", "HOME": str(tmp_path), "ANSIBLE_COLLECTIONS_PATH": str(tmp_path / "c")}
    subprocess.run([galaxy, "collection", "build", str(ROOT), "--output-path", str(tmp_path)], check=True, capture_output=True, env=user, cwd=tmp_path)
    (tarball,) = tmp_path.glob("pragmatica-aether-*.tar.gz")
    with tarfile.open(tarball) as archive:
        top = {name.split("/")[0] for name in archive.getnames()}
    assert {"meta", "plugins", "roles", "playbooks", "README.md", "LICENSE", "MANIFEST.json"} <= top
    assert not top & {"tests", "molecule", "bin", ".dev", ".ci", ".git"}
    subprocess.run([galaxy, "collection", "install", str(tarball), "-p", str(tmp_path / "c"), "--offline"], check=True, capture_output=True, env=user, cwd=tmp_path)
    shutil.rmtree(tmp_path / "c/ansible_collections/pragmatica/aether/docs")  # as distributions do
    plays = sorted("pragmatica.aether." + p.stem for p in (ROOT / "playbooks").glob("*.yml"))
    done = subprocess.run(
        [str(Path(sys.executable).with_name("ansible-playbook")), "-i", "localhost,", *plays, "--syntax-check"],
        cwd=tmp_path, env=user, capture_output=True, text=True,
    )
    assert done.returncode == 0 and done.stdout.count("playbook: ") == len(plays), done.stdout + done.stderr
