# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Saves the cluster's state on a member's host, and restores it when the cluster has lost it.

    aether_keeper.py CONFIG.json

``Keeper.tend`` has all that it does, in this order. Each job has a file in ``keeper``. Role
aether_keeper copies module_utils beside this file, as ``aether``. ``saving/keeping.py`` decides
when to save and to restore. A keeper never starts or stops its node: the launcher does that.
"""

from __future__ import annotations

import json
import os
import sys
import threading
import time
from types import SimpleNamespace
from typing import Any

from aether.api.client import EndpointTrouble
from aether.api.connection import secrets_from_environment
from aether.basics.errors import AetherError
from aether.cluster.look import Look
from aether.host.notes.locking import is_locked
from aether.operations.session import Session
from aether.saving.keepers import CONNECT_TIMEOUT
from keeper.archive import Archive
from keeper.host import Host, log
from keeper.judge import Judge
from keeper.other_site import OtherSite
from keeper.report import Server
from keeper.saved_state import SavedState

INTERVAL = 3.0  # seconds between two rounds
LOOK_EVERY = 20.0  # seconds after which all members are asked, even without a change
LOOK_SOON = 5.0  # the same until a majority of hosts has saved the state, and every slice has run
READ_EVERY = 300.0  # seconds after which the whole state is read again
# Errors of a cluster that does not answer, forms, or starts its slices. The keeper itself is fine.
OF_CLUSTER = (
    *("down", "hanging", "error", "no_member_answers", "refused", "write_failed"),
    *("not_settled", "differs"),
)


class Keeper:
    """Saves and restores the state of one cluster."""

    def __init__(self, config: Any):
        self.host = Host(config)
        self.saved_state = SavedState(self.host)
        self.archive = Archive(self.host)
        self.other_site = OtherSite(self.host, self.archive)
        self.judge = Judge(self.host)
        self._threads: list[threading.Thread] = []
        self._glanced: str | None = None  # what the own node showed when all was well
        self._looked = self._read = float("-inf")
        self._is_locked = False

    def start_threads(self) -> None:
        for job in (self.archive.own, self.archive.care, self.judge):
            self._threads.append(threading.Thread(target=job.run, daemon=True))
            self._threads[-1].start()

    def run(self, config_path: str, files: list[float]) -> None:
        """Run until the keeper's own files change, or an unexpected error has ended a thread.

        Then systemd starts the keeper again. ``files``: see own_files, from before the start.
        """
        while own_files(config_path) == files and all(each.is_alive() for each in self._threads):
            try:
                self.round()
                self.host.has_trouble = False
            except (AetherError, EndpointTrouble, OSError) as error:
                kind = getattr(getattr(error, "trouble", error), "kind", "")
                self.host.say(str(error))
                self.host.has_trouble = kind not in OF_CLUSTER
                self.host.close()
                if kind in ("incomplete", "newer_release"):
                    self.host.shelf.forget()  # a file is damaged, or may be moved away
            time.sleep(INTERVAL)

    def round(self) -> bool:
        """Ask the own node whether anything has changed. Only then ask all members.

        Returns whether the state is saved. Raises AetherError and OSError for temporary errors.
        """
        standby = self.host.standby()
        if standby.is_stopped:
            self.host.say(standby.sentence())
            return False
        session, now = self.host.to_read(), time.monotonic()
        try:
            glance = session.ask(self.host.me, session.dialect.glance)
        except EndpointTrouble:
            glance = ""  # the other members may still have a majority
        has_changed, saved = glance != self._glanced, self.saved_state
        look_after = LOOK_EVERY if saved.is_shared and saved.is_final else LOOK_SOON
        was_locked = self._is_locked
        self._is_locked = is_locked(self.host.config.lock)
        has_play_ended = was_locked and not self._is_locked  # a restore has waited for that
        if not (has_changed or has_play_ended) and now - self._looked < look_after:
            self.other_site.send(session.last)
            return True
        self._glanced = None
        look = session.look()
        self._looked = now
        self.host.is_halted = all(v.trouble and v.trouble.kind == "down" for v in look.views)
        if not self.tend(session, look, has_changed):
            if not look.answering:
                self.host.close()  # the members may come back with another scheme or port
            return False
        self._glanced = glance
        return True

    def tend(self, session: Session, look: Look, has_changed: bool) -> bool:
        """Do all that the cluster needs now. Returns whether the state is saved."""
        self.host.check_release(look)
        if not look.holds("majority"):
            self.host.say("Nothing is saved while the cluster has no majority. Run status.")
            return False
        if has_changed or self._must_read(look):
            if not self.saved_state.follow(session, look):
                return False
            self._read = self._looked
        self.saved_state.confirm(look)
        self.other_site.send(look)
        return True

    def _must_read(self, look: Look) -> bool:
        """An unchanged answer of the own node proves something for a while, if it is healthy."""
        # Nothing but the members' events tells that people have deleted what the product removed.
        is_open = not self.saved_state.is_final or self.host.shelf.removals.by_product
        is_old = self._looked - self._read > READ_EVERY
        if is_open or is_old or self.host.shelf.holds_back_counts:
            return True
        return self.host.me not in look.healthy


def own_files(config_path: str) -> list[float]:
    """Modification times of the keeper's folders."""
    tops = os.path.dirname(os.path.abspath(__file__)), os.path.dirname(config_path)
    return [os.stat(folder).st_mtime for top in tops for folder, _folders, _files in os.walk(top)]


def main(path: str) -> str | None:
    """Returns why the keeper cannot work, or None when it has to start again."""
    files = own_files(path)
    with open(path, encoding="utf-8") as file:
        config = SimpleNamespace(**json.load(file))
    config.copy = os.environ.get("AETHER_STATE_COPY") or config.copy
    config.options.update(secrets_from_environment(), connect_timeout=CONNECT_TIMEOUT)
    try:
        os.listdir(config.folder)
        keeper = Keeper(config)
    except OSError as error:
        return (
            "The folder %s cannot be used: %s. Check the modes of the folders above it, or choose"
            " another one with aether_keeper_dir." % (config.folder, error)
        )
    try:
        server = Server(keeper.host, keeper.archive)
    except OSError as error:
        return (
            "The keeper cannot listen on port %d of %s: %s. Set aether_keeper_port or"
            " aether_keeper_listen." % (config.port, config.listen, error.strerror)
        )
    keeper.start_threads()
    threading.Thread(target=server.serve_forever, daemon=True).start()
    log("The state of %s is saved in %s." % (config.cluster, config.folder))
    keeper.run(path, files)
    return None


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
