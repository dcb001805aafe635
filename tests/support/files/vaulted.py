# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values that Ansible Vault has encrypted."""

from __future__ import annotations

from ansible.parsing.vault import VaultLib, VaultSecret

VAULT_WORDS = "words-that-open-the-vault"


def vaulted(text):
    """What ansible-vault makes of a text; plays get it open with VAULT_WORDS in a file."""
    secret = VaultSecret(VAULT_WORDS.encode())
    return VaultLib([("default", secret)]).encrypt(text, secret)
