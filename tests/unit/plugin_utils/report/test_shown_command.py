# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A report has the command of its run, without a secret in any spelling."""

from __future__ import annotations

import json
import shlex

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.redaction import Redactor
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.shown_command import (
    shown_command,
)


@pytest.mark.parametrize("option", ["-e ", "-e", "--extra-vars="])
@pytest.mark.parametrize(
    "text",
    [
        json.dumps({"aether_check_headers": {"X-Auth": "SES it's AME"}}),
        json.dumps({"aether_check_headers": {"X-Pin": "SES"}}),
        json.dumps({"aether_config": {"database": {"password": 'SES"\N{EURO SIGN}AME'}}}),
        "{aether_overrides: {greeting: 'SES it''s AME'}}",
        "{aether_config: {greeting: 'known SES''AME'}}",
        "aether_yes=true aether_check_path=/cart?t=SES%2FAME",
        "aether_check_path='/cart;session=SESAME'",
        'ansible_become_password="SES \\"it\\" AME"',
        "aether_jar_url=https://ci:SES'it'AME@127.0.0.1/a.jar",
    ],
)
def test_no_secret_of_a_variable_is_shown(option, text):
    words = ["/bin/ansible-playbook", "site", *shlex.split(option + shlex.quote(text))]
    shown = shown_command(words, [text], Redactor(["known SES'AME"]))
    assert "SES" not in shown and "AME" not in shown
    assert len(shlex.split(shown)) == len(words)


def test_other_words_stay_as_they_were_typed():
    texts = ["aether_yes=true note='a b'", "@my vars.yml", '{"aether_remove": ["n4"], "n": 1}']
    words = ["ansible-playbook", "site", *(word for text in texts for word in ("-e", text))]
    assert shlex.split(shown_command(words, texts, Redactor())) == words
