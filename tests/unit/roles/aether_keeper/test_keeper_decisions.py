# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a keeper copies a state to another site, and when it leaves its node alone."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from support.files.node_jars import node_jar

pytestmark = pytest.mark.usefixtures("program")

LEADS, FOLLOWS = SimpleNamespace(leader="n1"), SimpleNamespace(leader="n2")


@pytest.fixture
def site(tmp_path):
    from aether.archive.index import Index
    from keeper.other_site import OtherSite

    for name in ("site", "other", "shop-1"):
        (tmp_path / name).mkdir()
    (tmp_path / "shop-1" / "manifest.json").touch()
    newest = SimpleNamespace(path=str(tmp_path / "shop-1"))
    shelf = SimpleNamespace(copy=newest, folder=str(tmp_path))
    config = SimpleNamespace(copy=str(tmp_path / "site"))
    archive = SimpleNamespace(own=SimpleNamespace(index=Index()))
    return OtherSite(SimpleNamespace(me="n1", config=config, shelf=shelf), archive)


def send(site, look=LEADS):
    """Returns whether it began a copy."""
    former = site.copying
    site.send(look)
    if site.copying is not former:
        site.copying.join()
    return site.copying is not former


@pytest.mark.lengthy
def test_a_keeper_that_becomes_the_leaders_copies_once(site, tmp_path):
    assert [send(site, look) for look in (FOLLOWS, LEADS, LEADS)] == [False, True, False]
    assert (tmp_path / "site" / "shop-1").is_dir()


def test_a_note_counts_for_its_site_alone(site, tmp_path):
    (tmp_path / "copied").write_text("shop-1")  # as keepers wrote it that had not copied
    assert send(site)
    site.host.config.copy = str(tmp_path / "other")
    assert send(site) and (tmp_path / "other" / "shop-1").is_dir()


@pytest.mark.parametrize("command", ["sh -c 'exit 3'", "/no/such/command", "sh -c 'open"])
def test_a_copy_that_fails_is_reported_and_tried_again(site, tmp_path, capsys, command):
    site.host.config.copy = command
    assert send(site) and send(site) and site.host.cannot_copy
    assert capsys.readouterr().err.count("not copied") == 1
    site.host.config.copy = "cp -r -t %s" % (tmp_path / "site")
    assert send(site) and not site.host.cannot_copy


def test_a_slow_copy_holds_up_nothing(site, tmp_path):
    site.host.config.copy = "timeout 600 sh -c 'until test -e $0/go; do sleep 0.02; done'"
    site.send(LEADS)
    first = site.copying
    site.send(LEADS)
    assert site.copying is first and first.is_alive() and not (tmp_path / "copied").exists()
    (tmp_path / "shop-1" / "go").touch()
    first.join()
    assert (tmp_path / "copied").exists()


@pytest.mark.parametrize("version", ["1.0.0-alpha", "1.0.0-rc3"])
@pytest.mark.parametrize("shown_by", ["jar", "node"])
def test_a_keeper_does_nothing_for_another_release(program, tmp_path, shown_by, version):
    from aether.cluster.look import Look
    from aether.cluster.model import Trouble, View

    jar = node_jar(tmp_path / "a.jar", manifest=version if shown_by == "jar" else "")
    trouble = Trouble("release", f"It runs Aether {version}.")
    own = View("http://n1", "n1", trouble=Trouble("down", "") if shown_by == "jar" else trouble)
    config = SimpleNamespace(member="n1", folder=str(tmp_path), cluster="shop", versions=5, jar=jar)
    vars(config).update(data=str(tmp_path), options={"endpoints": ["n1=http://n1"]}, port=8095)
    with pytest.raises(program.AetherError, match=f"{version}.*leaves it alone"):
        program.Keeper(config).tend(None, Look(("n1",), (own,)), True)
