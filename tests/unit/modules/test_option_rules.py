# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Options that do not fit together are refused alike, on the controller and on a host."""

import pytest
from support.hosts.closed_ports import closed_port
from support.plays.actions import WAYS

pytestmark = pytest.mark.filterwarnings("ignore:.*found in sys.modules")  # each runs both ways
ENDPOINT = f"n1=http://127.0.0.1:{closed_port()}"
CART = "org.example:cart:1.0.0"
SHOP = "org.example:shop:1.0.0"


@WAYS
@pytest.mark.parametrize(
    ("module", "options", "words"),
    [
        ("node", {}, "missing required arguments: name"),
        ("node", {"name": "", "state": "absent"}, "'name' is empty"),
        ("drain", {}, "state is drained but all of the following are missing: name"),
        ("drain", {"state": "active"}, "are missing: name"),
        ("drain", {"name": ""}, "'name' is empty"),
        ("drain", {"name": "n9"}, "'n9' is not a member"),
        ("quorum_check", {"require": "all"}, "must be one of: majority, complete"),
        ("blueprint", {}, "Give 'artifact' and 'instances' to scale one slice"),
        ("blueprint", {"artifact": CART}, "required together: artifact, instances"),
        ("blueprint", {"src": "a", "instances": 3}, "required together"),
        ("blueprint", {"artifact": CART, "instances": 1, "content": ""}, "mutually exclusive"),
        ("blueprint", {"src": "a", "content": "b"}, "mutually exclusive"),
        ("blueprint", {"id": SHOP, "content": "b"}, "mutually exclusive"),
        ("blueprint", {"slices": []}, "required by 'slices': id"),
        ("blueprint", {"id": SHOP}, "state is present"),
        ("blueprint", {"artifact": CART, "instances": 1, "state": "absent"}, "state is absent"),
    ],
)
def test_bad_options_have_the_code_bad_input(through, module, options, words):
    code, result = through("aether_" + module, endpoints=[ENDPOINT], **options)
    assert (code, result["changed"], result["failure"]["kind"]) == (1, False, "bad_input")
    assert words in result["msg"]
    assert result["msg"].endswith(". [bad_input]")
