# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What cannot run on the members, or be reached by its users, is refused before it is sent."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.needs import (
    Manifest,
    MemberSettings,
    Resource,
    Route,
    refusals_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.configuration import (
    configure,
)

CART, PAY = "org.example:cart:1.1.0", "org.example:pay:1.0.0"
FRONT = Route("GET", "/cart/{id:Long}", "public")
OWN = Route("GET", "/cart/mine", "authenticated")
SAFE = Route("GET", "/cart/all", "role:clerk")


def member(name="n1", *sections, access="open"):
    return MemberSettings(name, frozenset(sections), access, 8070)


def refused(*manifests, members=None, served=(), others=None):
    found = refusals_of(manifests, members or [member()], served, others or {})
    return [(r.code, r.sentence) for r in found]


def test_nothing_is_refused_without_a_reason():
    needs = (Resource("SqlConnector", "database"),)
    assert refused(Manifest(CART, needs, (FRONT,)), members=[member("n1", "database")]) == []


def test_a_section_that_some_members_lack():
    needs = (Resource("SqlConnector", "database.stock"),)
    members = [member("n1", "database"), member("n2", "database.stock"), member("n3")]
    [(code, sentence)] = refused(Manifest(CART, needs), members=members)
    assert code == "no_section"
    assert "needs the section database.stock of the configuration, and n1, n3 started" in sentence


def test_a_section_that_was_added_too_late():
    needs = (Resource("SqlConnector", "database"),)
    late = MemberSettings("n2", frozenset(["database"]), "open", 8070, frozenset(["database"]))
    [(code, sentence)] = refused(Manifest(CART, needs), members=[member("n1", "database"), late])
    assert code == "late_section"
    assert "had looked for it on n2. Run rolling_restart" in sentence


def test_a_kind_of_resource_that_the_release_lacks():
    [(code, sentence)] = refused(Manifest(CART, (Resource("HttpClient", "http"),)))
    assert code == "no_factory"
    assert "org.example:cart:1.1.0 needs the resource HttpClient" in sentence


def test_own_values_that_are_not_optional():
    [(code, sentence)] = refused(Manifest(CART, needs_values=True))
    assert code == "values" and "Make them optional" in sentence


def test_a_topic_without_a_subscriber():
    both = [member("n1", "topics.orders")]
    publisher = Manifest(CART, (Resource("Publisher", "topics.orders"),))
    [(code, sentence)] = refused(publisher, members=both)
    assert code == "no_subscriber" and CART + " publishes to topics.orders" in sentence
    subscriber = Manifest(PAY, (Resource("Subscriber", "topics.orders"),))
    assert refused(publisher, subscriber, members=both) == []
    assert {code for code, _sentence in refused(publisher, subscriber)} == {"no_section"}


def test_a_caller_is_bound_to_the_old_version():
    caller = Manifest(PAY, calls=("org.example:cart:1.0.0",))
    [(code, sentence)] = refused(Manifest(CART), caller)
    assert code == "bound"
    assert "org.example:pay:1.0.0 calls org.example:cart:1.0.0" in sentence


def test_a_caller_in_another_blueprint_is_bound_as_well():
    others = {"org.example:cart:1.0.0": "org.example:office:1.0.0"}
    [(code, sentence)] = refused(Manifest(CART), others=others)
    assert code == "bound"
    assert sentence.startswith("the blueprint org.example:office:1.0.0 calls")


def test_a_caller_that_calls_the_new_version_is_fine():
    assert refused(Manifest(CART), Manifest(PAY, calls=(CART,))) == []


@pytest.mark.parametrize(
    ("access", "codes"),
    [
        ("open", {"/cart/mine": "closed_route", "/cart/all": "closed_route"}),
        ("api_key", {"/cart/{id:Long}": "closed_route"}),
        ("jwt", {"/cart/{id:Long}": "closed_route"}),
        ("public", {"/cart/all": "closed_route"}),
    ],
)
def test_routes_that_the_port_would_close_or_open(access, codes):
    found = refused(Manifest(CART, routes=(FRONT, OWN, SAFE)), members=[member(access=access)])
    named = {r.path: code for code, text in found for r in (FRONT, OWN, SAFE) if r.path in text}
    assert named == codes


@pytest.mark.parametrize(("routes", "advice"), [((FRONT,), "public"), ((FRONT, OWN), "a proxy")])
def test_no_advice_opens_routes_that_are_for_users(routes, advice):
    [(_code, text)] = refused(Manifest(CART, routes=routes), members=[member(access="api_key")])
    assert advice in text and ("aether_app_access" in text) is (routes == (FRONT,))


@pytest.mark.parametrize(("access", "route"), [("open", OWN), ("public", SAFE)])
def test_the_advised_settings_for_tokens_are_accepted(access, route):
    [(_code, text)] = refused(Manifest(CART, routes=(route,)), members=[member(access=access)])
    assert "aether_app_access: jwt" in text
    has_keys = access == "public" or "Set aether_api_keys, for" in text
    url = {"app-http": {"jwks_url": "https://login.example.org/keys"}}
    advised = url if "app-http.jwks_url in aether_config" in text else {}
    assert not configure({}, advised, "jwt", has_keys).errors


def test_routes_that_the_cluster_has_already_are_no_reason():
    served = [Route("GET", "/cart/", "PUBLIC")]
    assert (
        refused(Manifest(CART, routes=(FRONT,)), members=[member(access="jwt")], served=served)
        == []
    )
