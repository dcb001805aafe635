# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A migration that hangs on a lock, repaired by the printed advice; and a misnamed one."""

from __future__ import annotations

import re
import subprocess
import time
import zipfile

import database
from built import BLUEPRINT as BLUEPRINT_ENTRY
from cluster import BLUEPRINT, Cluster, ScenarioFailed

FIRST = {"V001__prices.sql": "CREATE TABLE prices (cents int); INSERT INTO prices VALUES (5);"}
SECOND = {**FIRST, "V002__cents.sql": "UPDATE prices SET cents = cents * 100;"}
THIRD = {**SECOND, "V004__currency.sql": "ALTER TABLE prices ADD currency text;"}
LATE = {**THIRD, "V003__note.sql": "ALTER TABLE prices ADD note text;"}
MISNAMED = {**SECOND, "V003_currency.sql": "ALTER TABLE prices ADD currency text;"}
LOCK = "BEGIN; LOCK prices; SELECT pg_sleep(900)"
UNLOCK = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
HISTORY = "SELECT version FROM aether_schema_history ORDER BY version"


def hanging_migration(cluster: Cluster) -> None:
    """a migration hangs on a lock; after the printed advice it has run once (needs --schema)"""
    if not cluster.database:
        raise ScenarioFailed("this scenario needs --schema, such as /dev/null")
    query = cluster.database.query
    query("DROP TABLE IF EXISTS prices, aether_schema_history")
    cluster.form(3)
    began = time.monotonic()
    deploy(cluster, "1.0.0", FIRST)
    holder = ["runuser", "-u", database.USER, "--", *cluster.database.client, "--dbname=shop"]
    with subprocess.Popen([*holder, "--command", LOCK], cwd="/", stderr=subprocess.DEVNULL):
        try:
            advice = deploy(cluster, "1.1.0", SECOND, "not_migrated", timeout=20)
            look = re.search(r"PostgreSQL: (SELECT [^)]+)\)", advice)[1]
            cancel = re.search(r"SELECT \w+\(PID\)", advice)[0]
            [waiting] = [row for row in query(look) if "UPDATE prices" in row]
            query(cancel.replace("PID", waiting.split("|")[0]))
        finally:
            query(UNLOCK)
    cluster.play_first("migrations", cluster.members, "-e", re.search(r"-e (\w+=\w+)", advice)[1])
    deploy(cluster, "1.1.0", SECOND)
    before = cluster.lab.get(cluster.members["n1"], "/api/config/overrides")
    refusal = deploy(cluster, "1.2.0", MISNAMED, "bad_input")
    assert "V003_currency.sql" in refusal
    assert cluster.lab.get(cluster.members["n1"], "/api/config/overrides") == before
    assert query(HISTORY) == ["1", "2"]
    deploy(cluster, "1.2.0", THIRD)
    deploy(cluster, "1.3.0", LATE)
    found = (query("SELECT cents FROM prices"), query(HISTORY))
    ended = "well" if found == (["500"], ["1", "2", "3", "4"]) else f"price and history: {found}"
    cluster.judged("`deploy`: a migration hangs on a lock", ended, time.monotonic() - began)
    cluster.wipe()


def deploy(cluster: Cluster, version: str, files: dict, code: str = "", timeout: int = 120) -> str:
    """Deploy these migrations, and return the output. ``code``: of the expected failure."""
    path = cluster.lab.folder / f"real-{version}-blueprint.jar"
    text = BLUEPRINT.replace("real:1.0.0", f"real:{version}") % cluster.slice.artifact
    with zipfile.ZipFile(path, "w") as jar:
        jar.writestr(BLUEPRINT_ENTRY, text)
        for name, sql in files.items():
            jar.writestr(f"schema/{name}", sql)
    values = {"blueprint": path, "jars": cluster.slice.jar.parent, "migration_timeout": timeout}
    options = [word for name, value in values.items() for word in ("-e", f"aether_{name}={value}")]
    result = cluster.play("deploy", cluster.members, *options)
    if bool(result.code) != bool(code) or (code and f"[{code}]" not in result.output):
        cluster.keep(f"migrations of {version}", result.output)
        raise ScenarioFailed(f"deploy of {version} ended with {result.code}: {result.tail()}")
    return " ".join(result.output.split())
