# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A printed command reaches the hosts as the run did that has printed it."""

import shlex

import pytest
from ansible import context
from ansible.cli.playbook import PlaybookCLI
from support.plays.command_inventories import inventory_of


def parsed(words):
    cli = PlaybookCLI(["ansible-playbook"])
    cli.init_parser()
    return vars(cli.parser.parse_args([*words, "site.yml"]))


def printed(monkeypatch, line):
    monkeypatch.setattr(context, "CLIARGS", parsed(shlex.split(line)))
    return inventory_of().command()


@pytest.mark.parametrize(
    "line",
    [
        "",
        "-u ann --private-key '/keys/of ann'",
        "-k -K -c paramiko --become-method su",
        "--ssh-common-args='-o ProxyJump=gate' --become-password-file sudo.txt",
        "--vault-id prod@prompt --vault-id test@test.txt --vault-password-file vault.txt",
        "--ask-vault-pass",
    ],
)
def test_a_printed_command_keeps_the_options(monkeypatch, line):
    _program, *words = shlex.split(printed(monkeypatch, line))
    assert parsed(words) == parsed(shlex.split(line))


@pytest.mark.parametrize(
    "line",
    [
        "--check --limit n1 -e aether_api_key=sesame",
        "--ssh-extra-args='-o ProxyCommand=\"sshpass -p sesame ssh gate\"'",
    ],
)
def test_it_has_no_other_option_and_no_secret(monkeypatch, line):
    assert printed(monkeypatch, line) == "ansible-playbook"
