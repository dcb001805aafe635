# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A PostgreSQL server for slices that need a database, from Debian's package postgresql."""

from __future__ import annotations

import contextlib
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

PASSWORD = 'a "secret" $1 %s \\x'  # with what files and shells could read differently
PORT = 5432
USER = "postgres"  # the server refuses to run as root


def program(name: str) -> str:
    """The newest version that is installed."""
    found = sorted(Path("/usr/lib/postgresql").glob("*/bin/" + name))
    if not found:
        raise FileNotFoundError("%s is missing. Install Debian's package postgresql." % name)
    return str(found[-1])


def run(*words: str) -> str:
    return subprocess.check_output(["runuser", "-u", USER, "--", *words], cwd="/", text=True)


@dataclass(frozen=True)
class Database:
    """``section``: of ``aether_config``."""

    section: dict[str, object]
    server: Sequence[str]
    options: str
    client: Sequence[str]

    def query(self, sql: str) -> list[str]:
        """Return a line for each row."""
        plain = ("--tuples-only", "--no-align")
        return run(*self.client, *plain, "--dbname=shop", "--command", sql).splitlines()

    def start(self) -> None:
        run(*self.server, "--options", self.options, "start")

    def stop(self) -> None:
        run(*self.server, "--mode=immediate", "stop")


@contextlib.contextmanager
def served(schema: Path, network: str, port: int = PORT) -> Iterator[Database]:
    """A database with the tables of ``schema``, for the hosts of ``network``, such as 10.77.10."""
    address = network + ".1"
    url = "postgresql://%s:%d/shop" % (address, port)
    section = {"async_url": url, "username": "shop", "password": PASSWORD}
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["chown", USER, folder], check=True)
        run(program("initdb"), "--pgdata", folder, "--auth=trust", "--no-sync")
        rules = "local all all trust\nhost all all %s.0/24 scram-sha-256\n" % network
        Path(folder, "pg_hba.conf").write_text(rules, encoding="utf-8")
        options = "-k %s -c listen_addresses=%s -p %d -c fsync=off -c max_connections=500" % (
            folder,
            address,
            port,
        )
        server = (program("pg_ctl"), "--pgdata", folder, "--wait", "--log", folder + "/log")
        sql = (program("psql"), "--quiet", "--host", folder, "--port", str(port))
        database = Database({"database": section}, server, options, sql)
        database.start()
        try:
            run(*sql, "--command", "CREATE ROLE shop LOGIN PASSWORD '%s'" % PASSWORD)
            run(*sql, "--command", "CREATE DATABASE shop OWNER shop")
            tables = "SET ROLE shop; " + schema.read_text(encoding="utf-8")
            run(*sql, "--dbname=shop", "--command", tables)
            yield database
        finally:
            with contextlib.suppress(subprocess.CalledProcessError):  # it may be stopped
                database.stop()
