# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A warning of OpenSSH is never the reason for a failed connection."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.ssh_errors import ssh_error

FAILED = "Failed to connect to the host via ssh: "
DENIED = "ann@192.0.2.1: Permission denied (publickey)"
NEW_KEY = "Warning: Permanently added '192.0.2.1' (ED25519) to the list of known hosts.\r\n"
EXCHANGE = "** WARNING: connection is not using a post-quantum key exchange.\r\n** More.\r\n"
REFUSED = "connect to host 192.0.2.1 port 22: Connection refused"


@pytest.mark.parametrize(
    ("output", "error"),
    [
        (f"{FAILED}{NEW_KEY}{DENIED}.", DENIED),
        (f"{FAILED}{EXCHANGE}{DENIED}.\r\n", DENIED),
        (f"{FAILED}{DENIED}.\r\n{EXCHANGE}", DENIED),
        (f"{FAILED}ssh: {REFUSED}", REFUSED),
        (f"{FAILED}{NEW_KEY}", "no answer"),
        ("", "no answer"),
    ],
)
def test_the_error(output, error):
    assert ssh_error(output) == error
