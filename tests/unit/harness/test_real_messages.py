# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How `bin/test real` counts lost messages, and how it writes them into docs/real.md."""

from __future__ import annotations

import importlib.util
import sys
from pathlib import Path

import client
import pytest

ROOT = Path(__file__).resolve().parents[3]
PAGE = ROOT / "docs" / "real.md"


def load(name):
    """The folder is not on the path, because other tests have files of the same names."""
    spec = importlib.util.spec_from_file_location(f"real_{name}", ROOT / f"tests/real/{name}.py")
    sys.modules[spec.name] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(sys.modules[spec.name])
    return sys.modules[spec.name]


topics = load("topics")
results = load("results")
probes = load("probes")
promises = load("promises")


class Shop:
    """Two subscribers, whose SQL is their name."""

    def __init__(self, monkeypatch):
        self.tables = {"billing": [], "mail": []}
        topic = topics.Topic("/orders/{id}", {name: name for name in self.tables})
        self.messages = topics.Messages([topic], self.tables.get)
        self._monkeypatch = monkeypatch

    def order(self, status, *receivers):
        def send(_member, _method, path, _body):
            for name in receivers:
                self.tables[name].append(path.rpartition("/")[2])
            return client.Answer(status, "")

        self._monkeypatch.setattr(client, "send", send)
        self.messages.publishers[0].send("n1:8070")

    def missed(self):
        return [message.subscribers for message in self.messages.lost()]


@pytest.fixture
def shop(monkeypatch):
    return Shop(monkeypatch)


def test_message_is_lost_for_each_subscriber_that_lacks_it(shop):
    shop.order(200, "billing", "mail")
    shop.order(200, "billing")
    shop.order(200)
    assert shop.missed() == [("mail",), ("billing", "mail")]


def test_message_of_a_failed_request_is_not_lost(shop):
    shop.order(500)
    assert (shop.missed(), shop.messages.acknowledged) == ([], 0)


@pytest.mark.parametrize("status, times", [(504, 1), (200, 2)])
def test_unacknowledged_or_repeated_arrival_hides_no_loss(shop, status, times):
    shop.order(status, *["billing", "mail"] * times)
    shop.order(200)
    assert shop.missed() == [("billing", "mail")]


def test_lost_and_repeated_messages_count_for_each_subscriber(shop):
    shop.order(200, "billing", "billing", "mail")
    shop.order(200)
    figures = shop.messages.figures(shop.messages.lost())
    assert figures == {"messages": 4, "lost_messages": 2, "repeated_messages": 1}


def test_messages_of_a_stored_order_count_although_its_request_failed(shop):
    shop.tables["orders"] = ["of an earlier run"]
    topic = topics.Topic("/orders/{id}", {"billing": "billing", "mail": "mail"}, stored="orders")
    shop.messages = topics.Messages([topic], shop.tables.get)
    shop.order(200, "orders", "billing", "mail")
    shop.order(504, "orders", "orders", "billing")
    shop.order(503)
    assert shop.messages.figures(shop.messages.lost()) == {
        "messages": 2,
        "lost_messages": 0,
        "repeated_messages": 1,
        "stored_messages": 4,
        "never_arrived": 1,
    }


def test_only_losses_outside_of_gaps_are_forbidden():
    lost = [topics.Lost("1", topics.Period(at, at + 1), "n1", ("mail",)) for at in (5, 9.5, 41)]
    assert topics.outside([topics.Period(10, 40)], lost) == [lost[0], lost[2]]


@pytest.mark.parametrize(
    "output, is_announced",
    [
        ("Messages for mail are\nlost meanwhile. The play switchover avoids that.", True),
        ("Routes are lost, see error-codes.md#lost_routes. Use switchover.", False),
        ("Messages are lost.", False),
    ],
)
def test_announcement_names_the_loss_and_the_switchover(output, is_announced):
    assert topics.announces_loss(output) is is_announced


@pytest.mark.parametrize("path, subscribers", [("/orders", {"mail": "SQL"}), ("/{id}", {})])
def test_topic_that_cannot_show_a_loss_is_refused(path, subscribers):
    with pytest.raises(ValueError, match=r"\{id\}"):
        topics.Topic(path, subscribers)


def test_page_is_as_the_code_writes_it():
    assert results.page(results.rows_of(PAGE)) == PAGE.read_text(encoding="utf-8")


@pytest.mark.parametrize("variable", ["", "aether_graceful=false, "])
def test_rows_with_topics_replace_no_others(tmp_path, variable):
    page = tmp_path / "real.md"
    series = results.Results(tmp_path / "results.jsonl", page)
    record = {
        "what": "`rolling_restart`: 5",
        "release": "the April candidate",
        "conditions": variable + results.WITH_TOPICS,
        "application": "shop",
        "ended": "well",
        "seconds": 1,
        "at": "2026-12-30T00:00:00",
        "requests": 20,
        "failed_requests": 1,
        "messages": 10,
    }
    series.add({**record, "conditions": f"{variable}with a database"})
    series.add({**record, "lost_messages": 0})
    series.add({**record, "lost_messages": 3})
    assert "| 1 of 20 |" in page.read_text()
    assert "| 2 of 40 | 3 of 20 |" in page.read_text()


def test_a_burst_is_told_with_its_step_and_the_decisions_just_before_it():
    bursts = load("bursts")
    log = "2026-05-01 10:00:00,250 p=7 u=me n=ansible INFO| Starting step 2 of 5: restart n3.\n"
    (step,) = bursts.steps_in(log)
    losses = [bursts.Event(step.moment + after, "mail", 2) for after in (-20, 10, 13, 90)]
    decision = bursts.Event(step.moment + 9, "mail down")
    early, caused, late = bursts.describe_bursts("lost", losses, [step], [decision])
    assert "the client's start. Autoscaler: no decision" in early.text
    assert str(caused).startswith(
        "10:00:10 lost: 4 in 3 s. Last event: step 2 of 5: restart n3. Autoscaler: mail down."
    )
    assert "no decision" in late.text


def test_the_verdict_names_each_fault_once():
    twice = [f"org.example:{name}:1.0.0 had to be lowered twice" for name in ("cart", "tax")]
    ends = ["well", "; ".join([*twice, "12 requests failed"]), "; ".join(twice), "it hung."]
    assert results.verdict([{"ended": ended} for ended in ends]) == (
        "1 of 4. In 2 runs, cart and tax had to be lowered twice. In one run, 12 requests failed."
        " In another run, it hung."
    )
    assert results.verdict([{"ended": "well"}]) == "1 of 1"


@pytest.mark.parametrize(
    ("answers", "failing", "failures"),
    [
        (["", "", ""], {}, 0),
        (["", "timeout", "", "", "", ""], {}, 1),
        (["", "timeout", "", "404", "", "", "", "", ""], {}, 2),
        (["", "", "504"] * 3, {"n2": "504"}, 3),  # one bad instance of three
    ],
)
def test_only_a_member_that_fails_in_every_round_is_broken(answers, failing, failures):
    of_n2 = iter(answers)

    def ask(members):
        return [(m, next(of_n2) if m == "n2" else "") for m in members for _instance in range(3)]

    counted = probes.Probes()
    assert counted.failing(["n1", "n2"], ask) == failing
    assert (counted.sent, len(counted.failures)) == (3 + len(answers), failures)


@pytest.mark.parametrize(("silence", "fewest"), [(2, 2), (8, 1)])
def test_an_instance_serves_unless_it_is_silent_for_a_whole_window(silence, fewest):
    def answers(text, seconds):
        return [client.Served(second, 0.1, client.Answer(200, text)) for second in seconds]

    served = [*answers("instance a", range(60)), *answers("an order", range(60))]
    served += answers("instance b", [*range(20), *range(20 + silence, 60)])
    assert promises.fewest_serving(served, 1.5, 58.5) == fewest


@pytest.mark.parametrize(
    ("plan", "fewest", "is_wrong"),
    [
        ("only 2 of the 3 instances", 2, False),
        ("only 2 of the 3 instances", 1, True),
        ("only 1 of the 3 instances", 2, True),
        ("Every slice keeps its number", 3, False),
        ("Every slice keeps its number", 2, True),
    ],
)
def test_the_client_must_see_the_lowest_count_of_the_plan(plan, fewest, is_wrong):
    assert bool(list(promises.wrong_lowest_count(plan, 3, fewest))) is is_wrong


@pytest.mark.parametrize(
    ("reported", "seen", "faults"),
    [
        (["n2"], ["n2"], []),
        (["n2", "n3"], [], []),
        (["n2", "n1"], [], ["the plan wrongly promised to drain n1"]),
        ([], [], ["the plan wrongly announced no drain of n2"]),
        (["n2"], ["n3"], ["the last lines omitted the incomplete drain of n3"]),
    ],
)
def test_the_last_lines_must_name_the_undrained_members_of_the_plan(reported, seen, faults):
    output = (
        '"Each member is drained before it stops, with these exceptions:",'
        ' "n2 will stop without a drain.", "n3 may stop without a drain.",'
    )
    output += "".join(f' "Warning: {n} stopped without a complete drain at 9",' for n in reported)
    assert list(promises.wrong_drains(output, seen)) == faults
