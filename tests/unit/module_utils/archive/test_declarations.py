# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the streams in Aether's backup, and writes a backup that has nothing else."""

from __future__ import annotations

import base64
import struct

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.declarations import (
    backup_text,
    read_backup,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.errors import ArchiveError
from support.files.node_logs import EVENTS, LIFE, ORDERS, backup, declaration

STREAMS = declaration(ORDERS, 8), declaration(EVENTS, 2, copies=5, confirmations=3, most_records=7)


def test_the_new_backup_has_only_the_streams_of_the_applications():
    whole = backup("AAAA app-blueprint/g:a:1", *STREAMS, declaration("system:cluster-events:1.0.0"))
    declared = read_backup(whole)
    events = declared.streams[EVENTS]
    assert (events.life, events.partitions, events.most_records) == (LIFE, 2, 7)
    assert (events.copies, events.confirmations) == (5, 3)
    assert backup_text(declared, for_next_release=False) == backup(*STREAMS)


def test_an_upgrade_and_its_rollback_keep_the_declarations():
    upgraded = read_backup(backup_text(read_backup(backup(*STREAMS)), for_next_release=True))
    events = upgraded.streams[EVENTS]
    assert (events.is_of_next_release, events.life, events.confirmations) == (True, LIFE, 3)
    assert backup_text(upgraded, for_next_release=False) == backup(*STREAMS)


def test_a_keyspace_gets_the_largest_entity_of_the_next_release():
    upgraded = read_backup(backup_text(read_backup(backup(*STREAMS)), for_next_release=True))
    value = base64.b64decode(upgraded.streams[ORDERS].value)
    assert b"earliest" + struct.pack(">Bq", 14, 2**20) in value


@pytest.mark.parametrize("length", [0, 10, 200, -1])
def test_a_backup_that_is_being_written_tells_nothing(length):
    assert read_backup(backup(*STREAMS)[:length]) is None


@pytest.mark.parametrize(
    "text", [backup(magic="aether-kv-backup/2"), backup("AQID stream-config/entity:orders")]
)
def test_an_unknown_format_is_refused(text):
    with pytest.raises(ArchiveError, match="does not know"):
        read_backup(text)
