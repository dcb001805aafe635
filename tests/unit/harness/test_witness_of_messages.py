# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The witness of effects counts what is lost, and only that."""

from __future__ import annotations

from messages import Ledger, Messages, publish_through_each
from support.clusters.routed import routed_cluster

TOPICS = {"publishers": "cart=orders", "subscribers": "mail=orders audit=orders"}


def test_it_names_the_subscriber_that_lost_messages():
    with routed_cluster(3, {"cart": 3, "mail": 3, "audit": 3}, routed="cart", **TOPICS) as cluster:
        ports = [f"127.0.0.1:{node.settings.app_port}" for node in cluster.nodes.values()]
        assert publish_through_each(ports, "/cart").complaints(["mail", "audit"]) == []
        cluster.set("n1", app_errors="cart")
        with Messages(ports, "/cart") as messages:
            cluster.wait(lambda: len(messages.ledger.acknowledged) > 3, "some messages")
        assert messages.ledger.complaints(["mail", "audit"]) == []
        cluster.scale("mail", 2)
        cluster.wait(lambda: len(cluster.subscriptions("n2")) == 1, "a subscription to go")
        (complaint,) = publish_through_each(ports, "/cart").complaints(["mail", "audit"])
        assert complaint.startswith("mail lost 2 of 2 messages")
        (complaint,) = publish_through_each(ports, "/none").complaints(["audit"])
        assert complaint.startswith("No request succeeded")


def test_a_loss_is_excused_only_in_its_period():
    members = {0: "n1", 2: "n1", 9: "n1", 10: "n6", 11: "n1"}
    acknowledged = {f"number={number}": f"{number} s on {on}" for number, on in members.items()}
    ledger = Ledger(acknowledged, {"cart": ["number=0", "number=11"]})
    assert ledger.complaints(["cart"], ledger.since_downtime()) == [
        "cart lost 1 of 5 messages, from 2 s on n1 to 2 s on n1."
    ]
    assert ledger.complaints(["cart"], ledger.since_first_answer("n6")) == [
        "cart lost 2 of 5 messages, from 2 s on n1 to 9 s on n1."
    ]
