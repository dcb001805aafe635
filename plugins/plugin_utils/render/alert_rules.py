# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The alert rules for Prometheus, and what may be wrong with their options."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from math import ceil
from typing import Any

from ansible.module_utils.common.yaml import yaml_dump, yaml_load
from ansible.utils.display import Display

from ...module_utils.basics.errors import Data
from ...module_utils.cluster.load.slice_load import SLOW
from ...module_utils.host.config.configuration import HEAD
from ..inventory.variables import Variables, options, value_of
from .units import role_templates

TIME = re.compile(r"0|(?=\d)(\d+y)?(\d+w)?(\d+d)?(\d+h)?(\d+m)?(\d+s)?(\d+ms)?")
UNITS = {"y": 365 * 86400, "w": 7 * 86400, "d": 86400, "h": 3600, "m": 60, "s": 1, "ms": 0.001}
# A selector without a range. Prometheus gives it no sample that is older than LOOKBACK seconds.
INSTANT = re.compile(r"\b(?:aether_\w+|up)(?:\{[^}]*\})?(?![\w\[{])")
LOOKBACK = 300
LEADERLESS = "aether_monitoring_leaderless"
RULES = "aether_monitoring/templates/alert_rules.yml.j2"
TEMPLATES = role_templates()
TEMPLATES.filters["one_line"] = lambda text: " ".join(text.split())


def alert_rules(variables: Variables) -> Data:
    """Render the alert rules, and check their options.

    ``text``: the file for Prometheus. ``wrong``: what is wrong with the options, in sentences.
    ``files``: that file and the configuration, each with ``dest``, ``content`` and ``check``, the
    arguments of promtool. ``variables``: those of aether_monitoring.
    """

    names = (name for name in options() if name.startswith("aether_monitoring_"))
    config = {name: value_of(name, variables) for name in names}
    waits = {name: str(wait) for name, wait in config["aether_monitoring_for"].items()}
    url = config["aether_monitoring_runbook_url"]
    interval = config["aether_monitoring_interval"]
    oldest_sample = interval + ceil(config["aether_monitoring_timeout"]) + 1
    shortest_wait = max(ceil(4 * interval / 3), oldest_sample)
    config[LEADERLESS] = _leaderless_limit(config, shortest_wait)
    config["shortest_wait"] = shortest_wait
    document = _rendered(config, bridges_gaps=True)
    rules = _rules_in(document)
    # During a gap, a single poll would outlast such a wait.
    impatient = [name for name, wait in waits.items() if _seconds(wait) < 4 * interval]
    unbridged = _rules_in(_rendered(config, bridges_gaps=False)) if impatient else {}
    for name, rule in rules.items():  # after parsing, so that no string of the user is read as YAML
        rule["for"] = waits.get(name, rule["for"])
        if name in impatient:
            rule["expr"] = unbridged[name]["expr"]
        if oldest_sample > LOOKBACK:
            rule["expr"] = INSTANT.sub(
                rf"last_over_time(\g<0>[{oldest_sample - 1}s])", rule["expr"]
            )
        if url:
            rule["annotations"]["runbook_url"] = f"{url}#{name.lower()}"
    text = _yaml(document)
    wrong = _wrong(config, waits, list(rules))
    return {"text": text, "wrong": list(wrong), "files": _files(config, text)}


def _leaderless_limit(config: Variables, shortest_wait: int) -> int:
    """Raise the default limit if one poll would exceed it. A user may have set the same value."""
    limit = config[LEADERLESS]
    if limit != options()[LEADERLESS]["default"] or limit >= shortest_wait:
        return int(limit)
    Display().warning(
        f"{LEADERLESS} has its default of {limit}, and counts as {shortest_wait}: at this"
        " interval, one poll alone would fire the alert. Any other value is used as it is."
    )
    return shortest_wait


def _rendered(config: Variables, bridges_gaps: bool) -> Data:
    template = TEMPLATES.get_template(RULES)
    return dict(yaml_load(template.render(config, slow_seconds=SLOW, bridges_gaps=bridges_gaps)))


def _rules_in(document: Data) -> dict[str, Data]:
    return {rule["alert"]: rule for group in document["groups"] for rule in group["rules"]}


def _seconds(wait: str) -> float:
    return sum(int(count) * UNITS[unit] for count, unit in re.findall(r"(\d+)(ms|[ywdhms])", wait))


def _yaml(data: Any) -> str:
    return HEAD + yaml_dump(data, sort_keys=False, width=1000)


def _files(config: Variables, rules: str) -> list[dict[str, str]]:
    every, host = "%ds" % config["aether_monitoring_interval"], config["aether_monitoring_listen"]
    host = "127.0.0.1" if host in ("0.0.0.0", "::") else host
    target = "%s:%d" % ("[%s]" % host if ":" in host else host, config["aether_monitoring_port"])
    job = {
        "job_name": "aether",
        "scrape_interval": every,
        "scrape_timeout": every,
        "static_configs": [{"targets": [target]}],
    }
    configuration: Data = {"scrape_configs": [job]}
    rules_path = config["aether_monitoring_rules_path"]
    dest, check = config["aether_monitoring_scrape_path"], "check config --syntax-only"
    if config["aether_monitoring_prometheus"] == "managed":
        dest, check = config["aether_monitoring_config_path"], "check config"
        managers = [{"static_configs": [{"targets": config["aether_monitoring_alertmanagers"]}]}]
        configuration.update(rule_files=[rules_path], alerting={"alertmanagers": managers})
    return [
        {"dest": rules_path, "content": rules, "check": "check rules"},
        {"dest": dest, "content": _yaml(configuration), "check": check},
    ]


def _wrong(config: Variables, waits: Mapping[str, str], known: Sequence[str]) -> Iterator[str]:
    low, warning, critical = (
        config["aether_monitoring_cpu_" + name] for name in ("low", "warning", "critical")
    )
    if not 0 < config["aether_monitoring_timeout"] <= config["aether_monitoring_interval"] / 2:
        yield "aether_monitoring_timeout may be at most half of aether_monitoring_interval."
    heap = config["aether_monitoring_heap_warning"]
    if not (0 <= low < warning < critical <= 1 and 0 < heap <= 1):
        yield (
            "aether_monitoring_cpu_low, _cpu_warning, _cpu_critical and _heap_warning are from 0 to"
            " 1, such as 0.7 for 70 %. Each of the first three must be higher than the one before."
        )
    if not set(waits) <= set(known):
        yield "aether_monitoring_for has an unknown alert. The alerts are %s." % ", ".join(known)
    if not all(map(TIME.fullmatch, waits.values())):
        yield (
            "aether_monitoring_for has a time that Prometheus does not know. Use 0, or numbers with"
            " their units, the largest first, such as 90s, 5m or 1h30m."
        )
