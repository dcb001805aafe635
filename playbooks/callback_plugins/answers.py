# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives every play the variables of ``-e`` as forms and pipelines mean them.

An empty answer is no answer, and a list of names may be a list or a text. Only a callback comes
before the first task: nothing later can change a variable of ``-e``.
"""

from __future__ import annotations

from typing import Any

from ansible import context
from ansible.plugins.callback import CallbackBase
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.variables import (
    extra_variables,
    variables_in_play,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.ignored_input import (
    own_variables,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    NAMES,
    correct_answers,
    corrected,
)

DOCUMENTATION = """
name: answers
type: aggregate
short_description: Take an empty variable of the command for one that is not set
description:
  - Ansible loads it by itself for the playbooks of this collection.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "answers"

    def v2_playbook_on_play_start(self, play: Any) -> None:
        play.vars.update(corrected({n: play.vars[n] for n in NAMES if n in play.vars}))
        given = extra_variables()  # the dictionary that Ansible itself uses
        hostvars = variables_in_play(play).data.get("hostvars") if given else None
        if hostvars:  # not in a play without hosts
            names = own_variables(context.CLIARGS.get("args", ()))
            correct_answers(given, names, hostvars)
