# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Credentials in aether_jar_url reach the right host, and no message."""

from urllib.parse import quote

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.download_url import (
    download_options,
    download_problem,
)

PLACE = "127.0.0.1:8081/private/node.jar"


@pytest.mark.parametrize("user", ["ci", "ci@example.com"])
@pytest.mark.parametrize("password", ["a/b#c", "a?b", "a@b", "a:b c", "[a]", "1#b", "a/#@'\"b"])
def test_credentials_are_found_with_and_without_encoding(user, password):
    for write in (str, quote, lambda text: quote(text, safe="")):
        options = download_options(f"http://{write(user)}:{write(password)}@{PLACE}")
        assert options == {"url": f"http://{PLACE}", "username": user, "password": password}


@pytest.mark.parametrize(
    "url",
    [
        "http://127.0.0.1:8081/aether@1.0/node.jar",
        "http://[::1]/node.jar?by=ci@example.com",
        "file:///srv/build@2/node.jar",
        "ftp://ci:a%2Fb@127.0.0.1/node.jar",
        "http://ci:a/b@127.0.0.1/aether@1.0/node.jar",
    ],
)
def test_no_part_of_a_path_is_taken_for_the_host(url):
    assert download_options(url)["url"] == url


@pytest.mark.parametrize(
    "url",
    [
        f"http://ci:4711/Sesame@{PLACE}",
        f"http://ci:4711@Sesame/Sesame@{PLACE}",
        f"http://Sesame/4711@{PLACE}",
        f"ci:Sesame/4711@{PLACE}",
        f"http://{PLACE}?ticket=Sesame 4711",
        f"http://{PLACE}?ticket=Sesame@4711",
    ],
)
def test_no_error_quotes_a_part_of_a_secret(url):
    message = download_problem(url, f"nonnumeric port: 'Sesame' in {url!r}")
    assert "nonnumeric port" in message and "Sesame" not in message and "4711" not in message
