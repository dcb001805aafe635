# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The role gives Prometheus an address on loopback, unless the user has chosen one."""

import re
from pathlib import Path

import pytest
import yaml

TASKS = Path(__file__).resolve().parents[4] / "roles/aether_monitoring/tasks/install.yml"
LOOPBACK = "--web.listen-address=127.0.0.1:9090 "
REPLACE = "ansible.builtin.replace"


def edited(text):
    tasks = [task for outer in yaml.safe_load(TASKS.read_text()) for task in outer.get("block", ())]
    (given,) = [task[REPLACE] for task in tasks if REPLACE in task]
    return re.sub(given["regexp"], given["replace"], text, flags=re.MULTILINE)


@pytest.mark.parametrize(
    "text",
    [
        '# Arguments\nARGS="%s"\n',
        "ARGS='%s--log.level=warn'\n",
        'ARGS="%s"\n# --web.listen-address',
    ],
)
def test_loopback_is_added_once(text):
    assert edited(text % "") == edited(text % LOOPBACK) == text % LOOPBACK


def test_the_address_of_the_user_stays():
    text = 'ARGS="--log.level=warn\n  --web.listen-address=10.0.0.30:9090"\n'
    assert edited(text) == text
