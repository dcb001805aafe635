# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The simulated rc4 node against docs/product.md, on a virtual clock."""

from __future__ import annotations

import base64
import io
import random
import zipfile

import pytest
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from simrc4.repository import path_of
from simrc4.settings import derived_key
from simrc4.switches import load
from simrc4.world import CONFIG, REPOSITORY, SECRET, World

HOSTS = ("n1", "n2", "n3")
CART, SHOP = "org.example:cart:1.0.0", "org.example:shop:1.0.0"
BLUEPRINT = 'id = "%s"\n[[slices]]\nartifact = "%s"\n' % (SHOP, CART)
DATABASE = '[database]\nname = "shop"\n'
MANIFEST = "route.0.method=GET\nroute.0.path=/cart/{id}\nroute.0.security=public\n"


def jar(files):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return content.getvalue()


def formed(size=3, **switches):
    world = World(**switches)
    world.form(size)
    return world


def post(world, path, body=b"", host="n2"):
    return world.request(host, "POST", "/api/v1" + path, body)


def said(response):
    return response.status, response.body.get("detail", "")


def own(world, host):
    return world.get(host, "/nodes/status/" + world.running[host].id)


def voters(world, host):
    return own(world, host)["voterReconfiguration"].get("installedVoters")


def replace(world, host, new):
    world.stop(host)
    world.start_node(host, new)


def with_application(world, hosts=HOSTS, more=""):
    for host in hosts:
        content = jar({"META-INF/slice/Cart.manifest": MANIFEST})
        world.disks[host].files["%s/%s" % (REPOSITORY, path_of(CART))] = content
    answer = post(world, "/blueprints", BLUEPRINT + more)
    world.advance(5)
    return answer


def cart(world, host):
    return world.request(host, "GET", "/cart/7", application=True).status


# --- 2. The process

GOOD = {"AETHER_CLUSTER_NAME": "shop", "AETHER_CLUSTER_SECRET": "s"}
PEERS = "--peers=a:n1:8090,b:n2:8090,c:n3:8090"
COMMAND = ["java", "-jar", "aether-node.jar", "--config=" + CONFIG, "--node-id=a", PEERS]
NO_SECRET = {"AETHER_CLUSTER_NAME": "shop"}
JWT = '[app-http]\nenabled = true\nsecurity_mode = "jwt"\n'


@pytest.mark.parametrize(
    "command, environ, toml, code, line",
    [
        (COMMAND, {}, "", 1, "AETHER_CLUSTER_NAME is not set"),
        (COMMAND, dict(GOOD, AETHER_CLUSTER_NAME="My_Shop"), "", 1, "is malformed"),
        ([PEERS], GOOD, "", 1, "FATAL: No node id"),
        (["--node-id=a", "--peers=a:n1:1,b:n2:1"], GOOD, "", 1, "at least 3"),
        (COMMAND, NO_SECRET, "", 1, "No cluster secret configured"),
        (COMMAND, NO_SECRET, '[tls]\ncluster_secret = "s"', 1, "No cluster secret configured"),
        (COMMAND, NO_SECRET, 'cluster.tls = true\ntls.cluster_secret = "s"', None, "is running"),
        (["-Daether.storage.defaultRoot=/usr/x", *COMMAND], GOOD, "", 1, "is not writable"),
        (["--config=/missing", *COMMAND], {}, "", 65, "config file '/missing'"),
        (COMMAND, GOOD, "[cluster", 65, "FATAL: refusing to start: config file"),
        (COMMAND, GOOD, "cluster.nodes = 4", 65, "cluster.nodes"),
        (COMMAND, GOOD, 'app-http.port = "80x"', 65, "wrong type"),
        (COMMAND, GOOD, "dht.replication.target_rf = 3", 65, "target_rf"),
        (COMMAND, GOOD, JWT, 65, "jwks_url"),
        (COMMAND, GOOD, JWT + 'jwks_url = "http://127.0.0.1/keys"', None, "is running"),
        (COMMAND, GOOD, "cluster.nodes = 9", None, "is running"),
    ],
)
def test_start(command, environ, toml, code, line):
    world = World()
    world.disks["n1"].files[CONFIG] = toml
    world.disks["n1"].read_only.append("/usr")
    world.start("n1", command, environ)
    world.advance(10)
    assert world.exit_code("n1") == code and line in world.log("n1")


@pytest.mark.parametrize("delay, lasts, code", [(20, 22, 143), (100, 35, 3)])
def test_a_slow_stop(delay, lasts, code):
    world = formed(stop_delay=delay)
    began = world.now
    world.stop("n3")
    assert (round(world.now - began), world.exit_code("n3")) == (lasts, code)


def test_switches_come_from_the_jar_then_the_file_then_the_environment(tmp_path):
    file = tmp_path / "switches.json"
    file.write_text('{"time_factor": 0.5, "cpu": 0.3}')
    environ = {"AETHER_SIM_SWITCHES": str(file), "AETHER_SIM_CPU": "0.9"}
    switches = load({"time_factor": "0.1", "never_halts": "true"}, environ)
    assert (switches.never_halts, switches.time_factor, switches.cpu) == (True, 0.5, 0.9)
    for wrong in ({"never_halt": True}, {"never_halts": "maybe"}):
        with pytest.raises(ValueError, match="never_halt"):
            load(wrong, environ)


# --- 3. Ids, forming and the majority


@pytest.mark.parametrize("deviates", [False, True])
def test_it_forms_only_with_all(deviates):
    world, peers = World(forms_with_majority=deviates), {"a": "n1", "b": "n2", "c": "n3"}
    world.start_node("n1", "a", peers)
    world.start_node("n2", "b", peers)
    world.advance(1000)
    assert world.request("n1", "GET", "/health/ready").status == (200 if deviates else 503)
    world.start_node("n3", "c", peers)
    world.advance(10)
    wanted = {"stage": "STABLE", "installedEpoch": 0, "installedVoters": ["a", "b", "c"]}
    assert [own(world, host)["voterReconfiguration"] for host in HOSTS] == [wanted] * 3


@pytest.mark.parametrize(
    "leftover", [{"environ": {"CORE_MAX": "9"}}, {"toml": "[cluster]\ncore_max = 9"}]
)
def test_core_max_is_only_the_ceiling(leftover):
    world = World()
    world.form(3, **leftover)
    config = world.get("n2", "/cluster/config")
    assert (config["coreMin"], config["coreCount"], config["coreMax"]) == (3, 3, 9)


def test_a_young_node_declares_known_peers_dead_but_does_not_halt():
    world = formed()
    world.kill("n2", "n3")
    world.advance(60)
    members = world.get("n1", "/cluster/membership")["members"]
    assert [member["state"] for member in members] == ["Member", "Dead", "Dead"]
    world.advance(20)
    assert world.exit_code("n1") == 2


def test_a_waiting_node_never_forgets_one_that_it_has_seen():
    world, keys = World(), {"AETHER_API_KEYS": "k:x:service:VIEWER"}
    world.key = "k"
    for host, node_id in (("n1", "a"), ("n2", "b")):
        world.start_node(host, node_id, {"a": "n1", "b": "n2", "c": "n3"}, "", keys, adapter=False)
    world.advance(10)
    world.kill("n2")
    for host, node_id in (("n2", "b2"), ("n3", "c")):
        world.start_node(host, node_id, {"a": "n1", "b2": "n2", "c": "n3"}, "", keys, adapter=False)
    world.advance(1000)
    assert own(world, "n3")["voterReconfiguration"] == {"stage": "GENESIS_PENDING"}


@pytest.mark.parametrize("deviates, code", [(False, 78), (True, None)])
def test_an_id_that_returns_is_refused(deviates, code):
    world = formed(accepts_returning_id=deviates)
    world.stop("n3")
    assert world.exit_code("n3") == 143
    world.advance(3600)
    world.start_node("n3", "n3-1")
    world.advance(10)
    assert world.exit_code("n3") == code
    assert ("identity n3-1 was refused by the cluster" in world.log("n3")) != deviates
    assert world.witness.complaints() == ["n3-1 was started 2 times: n3, n3."]


def test_old_ids_are_accepted_after_all_have_stopped_and_the_state_is_gone():
    world = formed()
    with_application(world)
    world.kill(*HOSTS)
    world.form()
    assert world.get("n1", "/blueprints") == {} and len(world.witness.reused_ids()) == 3


@pytest.mark.parametrize(
    "seconds, never_halts, code", [(10, False, None), (20, False, 2), (60, True, None)]
)
def test_a_cut_halts_all(seconds, never_halts, code):
    world = formed(5, never_halts=never_halts)
    world.advance(75)
    world.cut(*world.running)
    assert post(world, "/thresholds", dict(metric="m", warning=1, critical=2), "n1").status == 503
    world.advance(seconds)
    world.heal()
    world.advance(10)
    assert [world.exit_code(host) for host in world.runs] == [code] * 5
    assert ("DRAINING (reason=QUORUM_LOSS)" in world.log("n1")) == (code == 2)
    assert len(world.witness.spans) == 1 and world.witness.complaints()


def test_the_majority_goes_on_without_its_leader_whose_seat_stays():
    world = formed()
    world.cut("n1")
    world.advance(100)
    status = own(world, "n3")
    assert world.exit_code("n1") == 2 and world.witness.complaints() == []
    assert (status["leader"], status["cluster"]["nodeCount"]) == ("n2-1", 2)
    assert voters(world, "n3") == ["n1-1", "n2-1", "n3-1"]
    view = world.get("n3", "/cluster/membership")
    assert [member["state"] for member in view["members"]] == ["Dead", "Member", "Member"]
    assert (view["strictCoreMemberCount"], view["requiredThreshold"]) == (2, 2)


def test_the_witness_takes_an_excuse_only_for_spans_that_begin_under_it():
    world = formed()
    with world.witness.excusing("announced"):
        world.kill(*HOSTS)
    world.form(number=2)
    assert world.witness.complaints() == []
    world.kill("n1", "n2")
    assert "lost" in world.witness.complaints()[0]
    assert World().witness.complaints() == ["No majority was ever seen."]


# --- 4. Seats; test_rc4_members.py has admission and copies


@pytest.mark.parametrize("deviates, code", [(False, 2), (True, None)])
def test_a_joiner_beside_a_complete_cluster_is_drained(deviates, code):
    world = formed(keeps_surplus=deviates)
    world.start_node("n4", "n4-1")
    world.advance(60)
    assert world.exit_code("n4") == code and len(voters(world, "n1")) == 3


def test_a_node_that_is_not_admitted_gets_no_dead_seat_nor_a_new_one():
    world = formed()
    world.kill("n3")
    world.revoke("n3")
    assert post(world, "/cluster/scale", {"count": 5, "expectedVersion": 1}).status == 200
    for host in ("n3", "n4", "n5"):
        world.start_node(host, host + "-2")
    world.advance(600)
    assert voters(world, "n1") == ["n1-1", "n2-1", "n3-1"]
    assert world.get("n1", "/nodes/lifecycle/n3-2")["state"] == "SYNCING"


@pytest.mark.parametrize(
    "lists_itself, role, blank_is_core, joins",
    [
        (False, "core", False, True),
        (False, "CORE", False, True),
        (False, "", False, False),
        (False, "worker", True, False),
        (True, "core", False, False),
        (True, "", True, True),
    ],
)
def test_a_joiner_has_to_announce_its_role(lists_itself, role, blank_is_core, joins):
    world = formed(blank_role_is_core=blank_is_core)
    world.stop("n3")
    world.admit("n4")
    peers = {host + "-1": host for host in (*HOSTS, "n4") if host != "n4" or lists_itself}
    world.start_node("n4", "n4-1", peers, environ={"AETHER_ROLE": role})
    world.advance(60)
    assert world.request("n4", "GET", "/health/ready").status == (200 if joins else 503)
    assert ("n4-1" in voters(world, "n1")) == joins


def test_a_joiner_with_another_secret_is_never_seen():
    world = formed()
    world.admit("n4")
    world.start_node("n4", "n4-1", environ={"AETHER_CLUSTER_SECRET": "another"})
    world.advance(60)
    assert len(world.get("n1", "/cluster/membership")["members"]) == 3


@pytest.mark.parametrize("gets_slices", [True, False])
def test_a_joiner_that_votes_may_run_nothing(gets_slices):
    world = formed(replacements_get_slices=gets_slices)
    with_application(world)
    replace(world, "n3", "n3-2")
    world.advance(100)
    assert "n3-2" in voters(world, "n1") and cart(world, "n3") == 200
    assert own(world, "n3")["sliceCount"] == gets_slices


def test_all_members_are_replaced_in_place_twice():
    world = formed()
    for number in (2, 3):
        for host in reversed(HOSTS):
            replace(world, host, f"{host}-{number}")
            world.advance(60)
    assert voters(world, "n1") == ["n1-3", "n2-3", "n3-3"] and world.witness.complaints() == []


@pytest.mark.parametrize("switch", [{"address_reusable": False}, {"never_swaps": True}])
def test_a_joiner_that_gets_no_seat(switch):
    world = formed(**switch)
    replace(world, "n3", "n3-2")
    world.advance(100)
    assert voters(world, "n1") == ["n1-1", "n2-1", "n3-1"]


def test_of_two_dead_seats_a_joiner_takes_the_last():
    world = formed(5)
    world.kill("n4", "n5")
    world.advance(100)
    world.start_node("n4", "n4-2")
    world.advance(30)
    assert voters(world, "n1")[3:] == ["n4-1", "n4-2"]


# --- 6. Draining


@pytest.mark.parametrize("deviates, code, after", [(False, 2, 404), (True, None, 200)])
def test_a_drain_ends_the_process(deviates, code, after):
    world = formed(drain_never_ends=deviates)
    assert post(world, "/nodes/drain/n3-1").body["state"] == "DRAINING"
    assert world.request("n3", "GET", "/health/ready").status == 200
    assert "must be READY" in said(post(world, "/nodes/drain/n3-1"))[1]
    assert "Disruption budget" in said(post(world, "/nodes/drain/n2-1?force=true"))[1]
    world.advance(30)
    assert world.exit_code("n3") == code and "DRAINING (reason=COMMANDED)" in world.log("n3")
    assert world.request("n2", "GET", "/api/v1/nodes/lifecycle/n3-1").status == after


def test_force_lifts_the_floor_of_a_slice():
    world = formed()
    with_application(world, more="minAvailable = 3")
    assert "below its minAvailable 3" in said(post(world, "/nodes/drain/n3-1"))[1]
    assert post(world, "/nodes/drain/n3-1?force=true").status == 200


@pytest.mark.parametrize("is_listed, read, drained", [(False, 503, 404), (True, 200, 200)])
def test_the_leader_in_its_lifecycle_list(is_listed, read, drained):
    world = formed(leader_in_lifecycle=is_listed)
    assert len(world.get("n2", "/nodes/lifecycle")) == 2 + is_listed
    assert world.request("n2", "GET", "/api/v1/nodes/lifecycle/n1-1").status == read
    assert post(world, "/nodes/drain/n1-1").status == drained


# --- 7 and 8. The API


def test_the_leaders_status_has_the_fields_of_the_answer_on_record():
    status = own(formed(), "n1")
    fields = "uptimeSeconds cluster sliceCount metrics nodeId status runtimeState clusterPhase"
    fields += " isLeader leader buildTimestamp buildVersion voterReconfiguration"
    assert list(status) == fields.split()
    assert status["cluster"]["nodes"][:2] == [
        {"id": "n1-1", "isLeader": True, "derivedStatus": "READY"},
        {"id": "n2-1", "isLeader": False, "kvState": "READY", "derivedStatus": "READY"},
    ]


def test_forwarding():
    world = formed()
    assert world.get("n2", "/nodes/status")["nodeId"] == "n1-1"
    assert world.get("n2", "/nodes/status/n3-1")["nodeId"] == "n3-1"
    assert own(formed(forwards_own_status=True), "n2")["nodeId"] == "n1-1"
    world.cut("n2")
    world.advance(5)
    response = world.request("n2", "GET", "/api/v1/slices")
    assert (response.status, response.content_type) == (503, "application/problem+json")
    assert world.get("n2", "/blueprints") == {} and own(world, "n2")["leader"] == "none"
    assert world.request("n2", "GET", "/health/ready").status == 200


@pytest.mark.parametrize(
    "switches, key, request_line, status",
    [
        ({}, None, "GET /health/live", 200),
        ({}, None, "GET /api/status", 401),
        ({}, "view", "GET /api/status", 404),
        ({}, "wrong", "GET /api/v1/whoami", 403),
        ({}, "view", "POST /api/v1/nodes/drain/n3-1", 403),
        ({}, "operate", "POST /api/v1/nodes/drain/n3-1", 200),
        ({}, "operate", "POST /api/v1/blueprints/validate", 403),
        ({}, derived_key(SECRET), "POST /api/v1/blueprints/validate", 200),
        ({"no_derived_key": True}, derived_key(SECRET), "GET /api/v1/whoami", 403),
        ({"ignores_keys": True}, None, "GET /api/v1/whoami", 200),
        ({"build_version": "1.0.0-rc2"}, "view", "GET /api/nodes/status/n2-1", 200),
    ],
)
def test_keys(switches, key, request_line, status):
    world = World(**switches)
    world.form(environ={"AETHER_API_KEYS": "view:v:service;operate:o:service:OPERATOR"})
    headers = {"X-API-Key": key} if key else {}
    assert world.request("n2", *request_line.split(), headers=headers).status == status


@pytest.mark.parametrize("is_open, status", [(False, 403), (True, 200)])
def test_without_the_application_port_no_configured_key_counts(is_open, status):
    world = World(open_without_app_port=is_open, ignores_bad_config=True)
    world.start("n1", COMMAND, dict(GOOD, AETHER_API_KEYS="k:k:service:ADMIN"))
    world.advance(5)
    assert world.request("n1", "GET", "/api/v1/whoami", headers={"X-API-Key": "k"}).status == status


@pytest.mark.parametrize("is_read, local, forwarded", [(False, 200, 503), (True, 401, 401)])
def test_a_public_application_opens_the_management_api(is_read, local, forwarded):
    world = World(reads_management_mode=is_read)
    toml = 'security_mode = "none"\n[management]\nsecurity_mode = "api-key"'
    world.start_node("n1", "a", {"a": "n1", "b": "n2", "c": "n3"}, toml)
    world.advance(10)
    assert world.request("n1", "GET", "/api/v1/cluster/membership", headers={}).status == local
    assert world.request("n1", "GET", "/api/v1/nodes/status", headers={}).status == forwarded


def test_the_derived_key_is_that_of_a_library():
    hkdf = HKDF(hashes.SHA256(), 32, b"aether-ca-seed", b"aether-bootstrap-admin-key-v1")
    assert base64.urlsafe_b64decode(derived_key("s").removeprefix("aeth_") + "=") == hkdf.derive(
        b"s"
    )


# --- 9 and 10. Applications


def test_a_blueprint_runs_from_the_disks():
    world = formed()
    assert said(post(world, "/blueprints", BLUEPRINT)) == (500, "Artifact not found: " + CART)
    answer = with_application(world).body
    assert (answer["status"], answer["targetInstances"]) == ("applied", 3)
    assert world.request("n3", "GET", answer["statusUrl"]).body["overallStatus"] == "DEPLOYED"
    assert world.get("n3", "/nodes/slices/n3-1") == {"slices": [CART]} and cart(world, "n3") == 200
    world.request("n3", "DELETE", "/api/v1/blueprints/" + SHOP)
    assert cart(world, "n3") == 404 and world.get("n3", "/slices") == {}
    assert with_application(formed(ignores_local_repository=True)).status == 500


@pytest.mark.parametrize("name, runs", [("shop:2.0.0", "2.0.0"), ("other:1.0.0", "1.0.0")])
def test_only_a_version_of_the_same_blueprint_takes_over_a_slice(name, runs):
    world = formed(artifacts="org.example")
    post(world, "/blueprints", BLUEPRINT)
    second = BLUEPRINT.replace("shop:1.0.0", name).replace("cart:1", "cart:2")
    assert post(world, "/blueprints", second).body["status"] == "applied"
    assert [entry["version"] for entry in world.get("n2", "/slices")["slices"]] == [runs]


def test_a_jar_that_one_host_lacks_is_tried_again_and_the_blueprint_stays():
    world = formed()
    with_application(world, ["n1", "n2"])
    world.advance(60)
    status = world.get("n2", "/blueprints/status/" + SHOP)
    assert status["slices"][0]["activeInstances"] == 2
    event = world.get("n2", "/events")[-1]
    assert (event["type"], event["details"]["nodeId"]) == ("DEPLOYMENT_FAILED", "n3-1")
    assert world.get("n2", "/events?sinceSeq=%d" % (event["at"]["packed"] >> 16)) == []
    world.disks["n3"].files.update(world.disks["n2"].files)
    world.advance(20)
    assert world.get("n2", "/blueprints/status/" + SHOP)["overallStatus"] == "DEPLOYED"


@pytest.mark.parametrize("deviates, status", [(False, 400), (True, 200)])
def test_fewer_than_three_instances(deviates, status):
    world = formed(accepts_few_instances=deviates)
    with_application(world)
    assert post(world, "/scale", {"artifact": CART, "instances": 2}).status == status
    assert post(world, "/blueprints", BLUEPRINT + "instances = 2").status == status
    assert post(world, "/blueprints", BLUEPRINT + "minAvailable = 1").status == status


@pytest.mark.parametrize("bad, toml", [("V001", DATABASE), ("V002", DATABASE), ("", "")])
def test_a_failed_migration_holds_the_slices_and_only_an_empty_history_has_a_baseline(bad, toml):
    world = World(artifacts=CART, bad_migration=bad)
    world.form(toml=toml)
    files = {
        "META-INF/resources.toml": DATABASE,
        "META-INF/blueprint.toml": BLUEPRINT,
        "schema/V001__a.sql": "",
        "schema/V002__b.sql": "",
    }
    world.disks["n1"].files["%s/%s" % (REPOSITORY, path_of(SHOP + ":blueprint"))] = jar(files)
    assert post(world, "/blueprints/deploy", {"artifact": SHOP}).body["status"] == "pending"
    world.advance(10)
    (schema,) = world.get("n2", "/schema/status")["datasources"]
    assert (schema["status"], schema["heldSlices"]) == ("FAILED", ["org.example:cart"])
    baseline = post(world, "/schema/baseline/database?version=2")
    assert baseline.status == (409 if bad == "V002" else 200)
    if bad == "V002":
        return
    assert world.get("n2", "/blueprints/status/" + SHOP)["overallStatus"] == "DEPLOYED"
    assert post(world, "/schema/retry/database").status == 409


@pytest.mark.parametrize("deviates", [False, True])
def test_thresholds_are_a_list_and_outlive_the_leader(deviates):
    world, threshold = formed(forgets_thresholds=deviates), dict(metric="m", warning=1, critical=2)
    assert post(world, "/thresholds", threshold).status == 200
    assert post(world, "/config", {"key": "a.b", "value": "c"}).status == 200
    world.kill("n1")
    world.advance(10)
    assert (threshold in world.get("n3", "/thresholds")) != deviates
    assert world.get("n3", "/config/overrides") == {"a.b": "c"}


def apply(world, *manifests, resources=""):
    """A slice for each manifest. Only the first has ``resources``."""
    text = 'id = "%s"\n' % SHOP
    for number, manifest in enumerate(manifests):
        artifact = "org.example:part%d:1.0.0" % number
        files = {"META-INF/slice/Part.manifest": manifest}
        files["META-INF/resources.toml"] = "" if number else resources
        for host in HOSTS:
            world.disks[host].files["%s/%s" % (REPOSITORY, path_of(artifact))] = jar(files)
        text += '[[slices]]\nartifact = "%s"\n' % artifact
    answer = post(world, "/blueprints", text)
    world.advance(5)
    return answer


def release(world, of_shop, of_cart, more=""):
    """The major versions of the blueprint and of its slice."""
    text = BLUEPRINT.replace("shop:1", "shop:%d" % of_shop).replace("cart:1", "cart:%d" % of_cart)
    assert post(world, "/blueprints", text + more).status == 200
    world.advance(60)


def running(world):
    found = world.get("n2", "/slices").get("slices", [])
    return {entry["version"]: len(entry["instances"]) for entry in found}


def events(world, kind):
    return [event["details"] for event in world.get("n2", "/events") if event["type"] == kind]


@pytest.mark.parametrize("shows", [False, True])
def test_config_has_nothing_of_the_file(shows):
    world = formed(config_shows_file=shows)
    with_application(world)
    config = world.get("n2", "/config")
    assert ("app-http.port" in config) == shows


USES = "resource.0.type=SqlConnector\nresource.0.config=database\n"
PUBLISHES = "publish.topic.0.config=orders\n"
REACTS = "reactive.0.category=%s\nreactive.0.config=orders\n"


@pytest.mark.parametrize(
    "manifests, resources, toml, refusal",
    [
        ([USES], DATABASE, "", ""),
        ([USES], "", DATABASE, ""),
        ([USES], DATABASE + "[broken", "", "requires config section [database]"),
        ([USES, USES], DATABASE, "", "part1:1.0.0' requires"),
        ([PUBLISHES, REACTS % "subscription"], "", "", ""),
        ([PUBLISHES, REACTS % "scheduled"], "", "", "no subscribers"),
        ([MANIFEST, MANIFEST.replace("{id}", "{name}")], "", "", "route collision"),
    ],
)
def test_what_the_leader_checks_in_the_jars(manifests, resources, toml, refusal):
    world = World()
    world.form(toml=toml)
    assert refusal in said(apply(world, *manifests, resources=resources))[1]
    assert running(world) == ({} if refusal else {"1.0.0": 3})


def test_validation_needs_no_jars():
    answer = post(formed(), "/blueprints/validate", BLUEPRINT)
    assert (answer.status, answer.body["valid"]) == (200, True)


@pytest.mark.parametrize(
    "keeps, more, count",
    [
        (True, "instances = 3", 4),
        (True, "instances = 5", 4),
        (True, "maxInstances = 3", 3),
        (True, "instances = 5\nminAvailable = 5", 5),
        (False, "instances = 3", 3),
    ],
)
def test_a_new_version_keeps_the_running_number_within_its_bounds(keeps, more, count):
    world = formed(5, artifacts="org.example", keeps_instance_count=keeps)
    release(world, 1, 1)
    post(world, "/scale", {"artifact": CART, "instances": 4})
    release(world, 2, 2, more)
    assert running(world) == {"2.0.0": count}


@pytest.mark.parametrize(
    "mode, security, statuses",
    [
        ("api-key", "public", [200, 200, 200]),
        ("api-key", "unspecified", [401, 200, 200]),
        ("api-key", "role\\:admin", [401, 403, 200]),
        ("none", "unspecified", [200, 200, 200]),
        ("none", "authenticated", [401, 401, 401]),
    ],
)
def test_routes_without_a_key_with_an_admin_key_and_with_the_role(mode, security, statuses):
    world, keys = World(), "ops:o:service:ADMIN;clerk:c:service,admin:VIEWER"
    world.form(toml='security_mode = "%s"' % mode, environ={"AETHER_API_KEYS": keys})
    apply(world, MANIFEST.replace("public", security))
    sent = [{}, {"X-API-Key": "ops"}, {"X-API-Key": "clerk"}]
    answers = [world.request("n2", "GET", "/cart/7", b"", h, application=True) for h in sent]
    assert [answer.status for answer in answers] == statuses


@pytest.mark.parametrize(
    "first_id, second_id, outcome, left",
    [(1, 2, "ROLLED_BACK", {"1.0.0": 3}), (1, 1, "FAILED", {}), (7, 8, "FAILED", {})],
)
def test_the_rollback_needs_an_id_with_the_slices_version(first_id, second_id, outcome, left):
    world = formed(artifacts="org.example", slice_fail="cart:2")
    release(world, first_id, 1)
    release(world, second_id, 2)
    identity = "org.example:shop:%d.0.0" % second_id
    assert world.get("n2", "/blueprints/status/" + identity)["overallStatus"] == outcome
    assert running(world) == left and identity not in str(world.get("n2", "/blueprints"))
    world.request("n2", "DELETE", "/api/v1/blueprints/" + identity)
    assert world.request("n2", "GET", "/api/v1/blueprints/status/" + identity).status == 500


def test_the_old_version_is_gone_before_the_new_one_serves():
    world = formed(artifacts="org.example")
    with_application(world)
    post(world, "/blueprints", BLUEPRINT.replace("1.0.0", "2.0.0"))
    assert cart(world, "n2") == 404 and "ACTIVE" not in str(world.get("n2", "/slices"))


@pytest.mark.parametrize(
    "fault, after, rolls_back",
    [("app_throws", 600, True), ("app_throws", 900, False), ("app_errors", 0, False)],
)
def test_a_young_version_that_throws_is_rolled_back_under_its_blueprint(fault, after, rolls_back):
    world = formed(artifacts="org.example")
    release(world, 1, 1)
    release(world, 1, 2)
    world.advance(after)
    world.switch("n1", **{fault: "cart:2"})
    world.advance(60)
    details = {"artifact": "org.example:cart", "from": "2.0.0", "to": "1.0.0"}
    assert events(world, "AUTO_ROLLBACK") == ([details] if rolls_back else [])
    assert running(world) == {"1.0.0" if rolls_back else "2.0.0": 3}
    assert "cart:2.0.0" in str(world.get("n2", "/blueprints/" + SHOP))


@pytest.mark.parametrize("owns", [False, True])
def test_events_get_lost_and_expire_but_the_outcome_stays(owns):
    world = formed(artifacts="org.example", slice_fail="cart", leader_owns_events=owns)
    release(world, 1, 1)
    assert len(events(world, "BLUEPRINT_DEPLOYED")) == owns and events(world, "DEPLOYMENT_FAILED")
    world.advance(86400)
    assert world.get("n2", "/events") == []
    assert world.get("n2", "/blueprints/status/" + SHOP)["failingSlices"] == [CART]


@pytest.mark.parametrize("failures, outcome", [(5, "DEPLOYED"), (6, "FAILED")])
def test_a_passing_failure_is_retried_five_times(failures, outcome):
    world = formed(artifacts="org.example", failed_loads=failures)
    release(world, 1, 1)
    assert world.get("n2", "/blueprints/status/" + SHOP)["overallStatus"] == outcome
    assert len(events(world, "DEPLOYMENT_FAILED")) >= 3 * 5


def test_an_upload_cannot_be_overwritten():
    world, path = formed(), "/repository/" + path_of(CART)
    answers = [world.request("n2", "PUT", path, content) for content in (b"a", b"a", b"b")]
    assert [answer.body["status"] for answer in answers] == ["uploaded", "already-present", 409]
    assert world.request("n3", "GET", path).body == b"a"
    assert world.request("n3", "GET", "/repository/info/org/example/cart/1.0.0").body["size"] == 1


# --- the simulation itself


def random_run(seed):
    chance, world = random.Random(seed), World(seed, streams="entity:orders/2", stream_rate=1)
    world.form(5)
    with_application(world, list(world.runs))
    for number in range(2, 12):
        host, action = chance.choice(sorted(world.runs)), chance.random()
        listening = [name for name, node in world.running.items() if node.is_listening]
        if len(listening) < 3:
            world.heal()
            world.kill(*world.running)
            world.form(5, number)
        elif action < 0.5:
            replace(world, host, f"{host}-{number}")
        elif action < 0.7:
            world.kill(host)
        else:
            world.cut(chance.sample(sorted(world.runs), chance.randrange(3)))
        world.advance(chance.choice((1, 10, 100, 1000)))
        assert sum(node.can_write() for node in world.running.values()) <= 1
    return world.now, world.witness.spans, {host: run.log for host, run in world.runs.items()}


def test_random_runs_never_have_two_leaders_and_are_repeatable():
    runs = [random_run(seed) for seed in range(20)]
    assert runs[7] == random_run(7) and runs[7] != runs[8]
