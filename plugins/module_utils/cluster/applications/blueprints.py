# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads blueprints: which slices they have, and what is wrong with their text."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, cast

from ...basics.findings import Finding, about
from ...basics.limits import BLUEPRINT_SIZE, INSTANCES, NAME_LENGTH, SLICES
from ...basics.names import as_node_writes, base, is_artifact
from ...basics.text_files import parse_toml, plain, toml
from .blueprint_text import (
    COUNT_NOTE,
    DEFAULT_NOTE,
    has_inline_slices,
    normalized,
    noted_numbers,
    with_notes,
    with_numbers,
)

BLUEPRINT_KEYS = ("id", "version", "slices", "security", "resources", "config", "deployment")
INLINE_SLICES = (
    "slices: begin each slice with a line [[slices]]. Aether finds no slice in slices = [...]."
)
SLICE_KEYS = ("artifact", "instances", "minAvailable")
SCALING_KEYS = ("maxInstances", "scaleUpThreshold", "scaleDownThreshold")
FEWEST_INSTANCES = 3  # that Aether takes for a slice; also its default
LOWEST_MINIMUM = 2


@dataclass(frozen=True)
class Slice:
    """One entry of a blueprint. Aether does not scale it below its ``minimum``."""

    artifact: str
    instances: int
    minimum: int
    maximum: int = field(default=0, compare=False)  # 0 for none; only its file shows it
    default_minimum: int = field(default=0, compare=False)  # 0 if the user has written one
    written_instances: int = field(default=0, compare=False)  # the user's, if they were replaced
    is_scaled: bool = field(default=False, compare=False)  # the text still has the user's count

    @property
    def own_instances(self) -> int:
        """The count in the user's file, whatever has been scaled since."""
        return self.written_instances or self.instances

    @property
    def own_minimum(self) -> int:
        """The minimum without what the collection has added. Only this one refuses."""
        return min(self.minimum, self.default_minimum or self.minimum)

    def with_count(self, count: int) -> Slice:
        """Return it with another count. A minimum that the user has written stays."""
        scaled = replace(self, instances=count, written_instances=self.own_instances)
        if not self.default_minimum:
            return scaled
        return replace(scaled, minimum=min(count, self.minimum))


@dataclass(frozen=True)
class Blueprint:
    """A blueprint that the user wants to apply.

    ``text``: the TOML to send, from the user or made from the data.
    ``more``: it has more than slices, which the API never shows.
    """

    id: str
    slices: tuple[Slice, ...]
    text: str = ""
    more: bool = False

    @property
    def counts(self) -> dict[str, int]:
        return {entry.artifact: entry.instances for entry in self.slices}


@dataclass(frozen=True)
class Document:
    """A blueprint in the cluster. ``slices``: artifact -> instances.

    ``dependencies``: slices that the cluster has added. ``rolled_back``: slices that the
    blueprint names -> the versions that the product runs instead. ``slices`` has the latter.
    """

    id: str
    slices: Mapping[str, int]
    dependencies: frozenset[str] = frozenset()
    rolled_back: Mapping[str, str] = field(default_factory=dict)


def few_instances(artifact: str, instances: int, minimum: int = 0) -> list[Finding]:
    """Refuse a count or a minimum that Aether does not take (docs/product.md 9)."""
    if instances < FEWEST_INSTANCES:
        problem = f"has instances = {instances}, and Aether needs {FEWEST_INSTANCES} or more."
    elif 0 < minimum < LOWEST_MINIMUM:
        problem = f"has minAvailable = {minimum}, and Aether needs {LOWEST_MINIMUM} or more."
    else:
        return []
    return [about(artifact, "few_instances", problem)]


def default_minimum_of(instances: int) -> int:
    """Return the minimum that Aether gives a slice without minAvailable."""
    return (instances + 1) // 2


def coordinate_findings(text: Any, where: str) -> list[str]:
    """Refuse a value that is no ``group:artifact:version``."""
    if isinstance(text, str) and is_artifact(text):
        return []
    if text is None:
        return [
            "%s is missing. Give group:artifact:version, such as org.example:shop:1.0.0." % where
        ]
    if isinstance(text, str) and len(text) > NAME_LENGTH.most:
        return [f"{where}: '{text[:40]}...' {NAME_LENGTH.exceeded}."]
    rule = (
        "%s: %r is not group:artifact:version, such as org.example:my-slice:1.0.0 or 1.0.0-rc1. Use"
        " small letters, digits and '-'. The group has two or more names."
    )
    return [rule % (where, text)]


def from_toml(text: str, instances: int = 1) -> tuple[Blueprint | None, list[str], list[str]]:
    """(blueprint, findings, remarks). The blueprint is None when there are findings.

    ``instances``: of a slice that names none. More than one is written into the text, so a later
    reader finds the same. Files that earlier versions have stored meant one.
    """
    if toml is None:
        why = "this Python has no TOML reader. Install the library 'tomli'."
        return None, ["The blueprint cannot be read: " + why], []
    text = normalized(plain(text))
    text = _with_instances(text, instances) if instances > 1 else text
    try:
        document = parse_toml(text)
    except ValueError as error:
        return None, ["The blueprint is not valid TOML: %s." % error], []
    if instances > 1 and has_inline_slices(text):
        return None, [INLINE_SLICES], []
    entries = document.get("slices", [])
    if not isinstance(entries, list) or not all(isinstance(e, dict) for e in entries):
        return None, ["slices: must be tables, each beginning with [[slices]]."], []
    unknown = [key for key in document if key not in BLUEPRINT_KEYS]
    for number, entry in enumerate(entries, 1):
        others = [key for key in entry if key not in (*SLICE_KEYS, *SCALING_KEYS)]
        unknown += ["slices[%d].%s" % (number, key) for key in others]
    remarks = ["The blueprint has the unknown key %s. It is sent unchanged." % k for k in unknown]
    slices, findings = _read(document.get("id"), entries, noted_numbers(text, DEFAULT_NOTE))
    written = noted_numbers(text, COUNT_NOTE)
    slices = tuple(replace(s, written_instances=written.get(s.artifact, 0)) for s in slices)
    scales = any(key in entry for entry in entries for key in SCALING_KEYS)
    more = bool(unknown or scales or set(document) - {"id", "version", "slices"})
    blueprint = None if findings else Blueprint(document["id"], slices, text, more)
    return blueprint, findings, remarks


def _with_instances(text: str, count: int) -> str:
    return with_numbers(text, "instances", lambda entry: None if "instances" in entry else count)


def from_data(
    identity: Any, entries: Sequence[Mapping[str, Any]]
) -> tuple[Blueprint | None, list[str]]:
    """(blueprint, findings). ``entries``: with the keys in SLICE_KEYS."""
    slices, findings = _read(identity, entries, {})
    return None if findings else made_of(as_node_writes(identity), slices), findings


def _read(
    identity: Any, entries: Sequence[Mapping[str, Any]], defaults: Mapping[str, int]
) -> tuple[tuple[Slice, ...], list[str]]:
    """(slices, findings). The slices are complete without findings."""
    if len(entries) > SLICES.most:
        return (), [f"The blueprint {SLICES.exceeded}."]
    found, slices = coordinate_findings(identity, "id"), list[Slice]()
    if not entries:
        found.append("slices: none given. A blueprint needs at least one.")
    names = [base(str(entry.get("artifact"))) for entry in entries]
    text = "slices: %s is given %d times. A blueprint has one entry, with one version, for each."
    found += [text % (n, names.count(n)) for n in sorted(set(names)) if names.count(n) > 1]
    for number, entry in enumerate(entries, 1):
        where, least = "slices[%d]." % number, cast(Any, entry.get("minAvailable"))
        artifact, count = entry.get("artifact"), entry.get("instances", 1)
        found += coordinate_findings(artifact, where + "artifact")
        wrong = count_findings(count, where + "instances")
        if not wrong:
            least = default_minimum_of(count) if least is None else least
            wrong = count_findings(least, where + "minAvailable", count)
        found += wrong
        most = entry.get("maxInstances")
        maximum = most if isinstance(most, int) else 0
        if not found:
            name = as_node_writes(str(artifact))
            default = least if entry.get("minAvailable") is None else defaults.get(name, 0)
            slices.append(Slice(name, count, least, maximum, default))
    return tuple(slices), found


def count_findings(number: Any, where: str, most: int = 0) -> list[str]:
    """Check a number of instances. ``most``: 0 for any."""
    is_whole = isinstance(number, int) and not isinstance(number, bool)
    if is_whole and number > INSTANCES.most:
        return [f"{where}: {number} {INSTANCES.exceeded}."]
    if is_whole and 1 <= number <= (most or number):
        return []
    rule = "from 1 to %d" % most if most else "of 1 or more"
    return ["%s: is %r, and must be a whole number %s." % (where, number, rule)]


def made_of(identity: str, slices: Sequence[Slice]) -> Blueprint:
    """Build a blueprint that has only slices."""
    blueprint = Blueprint(identity, tuple(slices))
    return replace(blueprint, text=to_toml(blueprint))


def with_counts(blueprint: Blueprint, counts: Mapping[str, int]) -> Blueprint:
    """Give some slices other counts, as ``Slice.with_count``. The rest of the file stays.

    A file whose slices do not begin with ``[[slices]]`` is returned as it is.
    """
    changed = [
        entry.with_count(counts[entry.artifact])
        for entry in blueprint.slices
        if entry.artifact in counts
    ]
    if not changed:
        return blueprint
    least = {entry.artifact: entry.minimum for entry in changed}
    defaults = {entry.artifact: entry.default_minimum for entry in changed if entry.default_minimum}
    text = with_numbers(blueprint.text, "minAvailable", lambda s: least.get(s["artifact"]))
    text = with_numbers(text, "instances", lambda s: counts.get(s["artifact"]))
    text = with_notes(text, DEFAULT_NOTE, defaults)
    written = {
        s.artifact: s.own_instances if s.own_instances != s.instances else 0 for s in changed
    }
    return from_toml(with_notes(text, COUNT_NOTE, written))[0] or blueprint


def with_scaled_counts(blueprint: Blueprint, counts: Mapping[str, int]) -> Blueprint:
    """Expect these counts of the slices, and leave the text as the user has written it."""
    slices = [
        replace(s, instances=counts[s.artifact], written_instances=s.instances, is_scaled=True)
        if s.artifact in counts
        else s
        for s in blueprint.slices
    ]
    return replace(blueprint, slices=tuple(slices))


def to_toml(blueprint: Blueprint) -> str:
    lines = ['id = "%s"' % blueprint.id]
    for entry in blueprint.slices:
        lines += ["", "[[slices]]"]
        if entry.own_instances != entry.instances:
            lines.append(f"{COUNT_NOTE}{entry.own_instances}")
        if entry.default_minimum:
            lines.append(f"{DEFAULT_NOTE}{entry.default_minimum}")
        lines.append(f'artifact = "{entry.artifact}"')
        lines += ["instances = %d" % entry.instances, "minAvailable = %d" % entry.minimum]
    return "\n".join(lines) + "\n"


def read_user_blueprint(text: str) -> tuple[Blueprint | None, list[str], list[str]]:
    """Parse a blueprint that is to be applied, as ``from_toml`` does, with Aether's defaults."""
    if len(text.encode(errors="replace")) > BLUEPRINT_SIZE.most:
        return None, [f"The text {BLUEPRINT_SIZE.exceeded}."], []
    return from_toml(text, FEWEST_INSTANCES)
