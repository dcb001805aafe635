# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An operator who does what the findings of a refusal or of ``status`` say.

The operator knows which hosts are dead, and nothing of the collection. A finding's commands are
data. Its edits and conditions are for people only, so they are read word for word, sentence by
sentence. A sentence with a condition counts if that is true.
"""

from __future__ import annotations

import re

from support.plays.machines import Entry

IDS = r"(\w+(?:, \w+)*)"
PLAYBOOKS = r"site|status|recover|upgrade|[a-z]+_node|[a-z]+_restart"
# A playbook that a sentence names for the case that its condition is true.
IN_SENTENCE = re.compile(rf"\b(?:[Rr]un |down with )({PLAYBOOKS})\b((?: -e \w+=[\w,-]+)*)")
START = "ansible-playbook pragmatica.aether."
AGAIN = re.compile(r"[Rr]un (the playbook|it) again")
# No slip of slips.py is of these kinds. An edit is taken to be meant, if it can be carried out.
NEVER = "was removed|is a copy|another cluster|just now|has left|is a mistake"
SENTENCE_END = re.compile(r"(?<=[.\]]) (?=[A-Z\[-]|\w+[:, ])|\n")


class Operator:
    """``slip``: what has happened. ``plays``: the cluster, of machines.py."""

    def __init__(self, plays, slip):
        self.plays = plays
        self.slip = slip
        self.command = ""

    def follow(self, error, command):
        """Make the edits that a refusal advises. Return the next command, by default the same."""
        refusals = error.data.get("refusals") or [{"sentence": error.message}]
        findings = []
        for refusal in refusals:
            plays = [c.removeprefix(START) for c in refusal.get("commands", ()) if START in c]
            findings.append({"sentence": refusal["sentence"], "play": next(iter(plays), "")})
        return self.follow_findings(findings, command)

    def follow_findings(self, findings, command):
        """The same for findings that have a ``sentence`` and a ``play``, which may be empty."""
        self.command = command
        for finding in findings:
            applies = True
            for sentence in SENTENCE_END.split(finding["sentence"]):
                applies = applies if sentence.startswith("Then ") else self._applies(sentence)
                if applies and (advised := self._do(sentence)):
                    return advised
            if applies and finding["play"]:
                return finding["play"]
        return self.command

    def _do(self, sentence):
        """Make its edits. Return the command that it asks for, if any."""
        for pattern, edit in EDITS.items():
            for match in re.finditer(pattern, sentence):
                edit(self, *match.groups())
        if named := IN_SENTENCE.search(sentence):
            return named[1] + named[2]
        return self.command if AGAIN.search(sentence) else ""

    def _applies(self, sentence):
        condition = re.match(r"If (.+?), ", sentence)
        if not condition:
            return True
        if re.search("is gone for good|are gone for good|lost for good", condition[1]):
            return self._has_dead_host()
        if re.search("can come back|still exists", condition[1]):
            return not self._has_dead_host()
        if "was renamed" in condition[1]:
            return self.slip.edit.__name__ in ("renamed", "new_id")
        if re.search("a removal of .* was interrupted", condition[1]):
            return self.slip.earlier.startswith("remove_node")
        if re.search(NEVER, condition[1]):
            return False
        assert "outdated" in condition[1], f"The operator cannot tell: {sentence}"
        return True

    def _has_dead_host(self):
        return any(machine.is_dead for machine in self.plays.machines.values())

    # --- what the operator does

    def put_back(self, ids):
        for node in ids.split(", "):
            self.plays.inventory[self.slip.host_of(node)] = Entry(node, node)

    def put_missing_back(self):
        self.put_back(", ".join(self.slip.edited))

    def take_out(self, ids):
        for name, entry in list(self.plays.inventory.items()):
            if entry.id in ids.split(", "):
                del self.plays.inventory[name]

    def take_dead_out(self):
        self.take_out(", ".join(self._dead_ids()))

    def add_host(self, node=""):
        name = self.plays.new_machine()
        self.plays.inventory[name] = Entry(name, node or name)

    def set_id(self, host, node):
        self.plays.inventory[host] = self.plays.inventory[host]._replace(id=node)

    def give_id(self, present_id, _member, node):
        (host,) = [name for name, entry in self.plays.inventory.items() if entry.id == present_id]
        self.set_id(host, node)

    def replace_hosts(self, ids, which="the same"):
        self.take_out(ids)
        for node in ids.split(", "):
            self.add_host(node if which == "the same" else "")

    def replace_dead_hosts(self):
        self.replace_hosts(", ".join(self._dead_ids()))

    def add_old_host(self, name):
        self.plays.outside[name] = name.removesuffix("-old")

    def add_option(self, option):
        self.command += f" -e {option}"

    def drop_options(self):
        self.command = re.sub(r" -e aether_(remove|confirm)_dead=\S+", "", self.command)

    def name_members(self, variable):
        ids = self.slip.concerned if variable == "aether_remove" else self.slip.concerned[-1:]
        self.add_option(f"{variable}={','.join(ids)}")

    def set_option(self, variable, value):
        self.command = re.sub(rf"{variable}=\S+", f"{variable}={value}", self.command)

    def look_up_ids(self):
        self.command = re.sub(r"\bhost(?=\d)", "n", self.command)

    def remove_one_more(self):
        removed = re.search(r"aether_remove=(\S+)", self.command)[1]
        other = [node for node in self.plays.entries if node not in removed.split(",")][-1]
        self.command = self.command.replace(f"remove={removed}", f"remove={removed},{other}")

    def give_up(self):
        self.command = "status"

    def _dead_ids(self):
        entries = self.plays.inventory.values()
        return [entry.id for entry in entries if self.plays.machines[entry.machine].is_dead]


EDITS = {
    r"add each host to aether_nodes|If the inventory is outdated, update it": (
        Operator.put_missing_back
    ),
    r"put (?:it|them) back into aether_nodes": Operator.put_missing_back,
    rf"Put {IDS} back into aether_nodes": Operator.put_back,
    rf"[Rr]estore the address(?:es)? of {IDS}": Operator.put_back,
    r"[Ss]wap them back": Operator.put_missing_back,
    rf"(?:Keep|take) (?!it ){IDS} out of aether_nodes": Operator.take_out,
    r"take it out of aether_nodes": Operator.take_dead_out,
    r"[Aa]dd one more host": Operator.add_host,
    r"add a host with 'aether_node_id: (\w+)'": Operator.add_host,
    r"set aether_node_id of (\w+) to (\w+)": Operator.set_id,
    r"(\w+) is new and can replace (\w+): first give it 'aether_node_id: (\w+)'": Operator.give_id,
    rf"replace those of {IDS} in the inventory with new ones, under (the same|new)": (
        Operator.replace_hosts
    ),
    rf"give {IDS} a new host": Operator.replace_hosts,
    r"Fix its host, or correct its address": Operator.replace_dead_hosts,
    r"add '([\w-]+): {ansible_host": Operator.add_old_host,
    r"Name the members? to \w+: -e (\w+)=": Operator.name_members,
    r"Write -e (\w+)=([\w,]+)": Operator.set_option,
    r"Check the id: status shows": Operator.look_up_ids,
    r"Remove one member more": Operator.remove_one_more,
    r"add -e (aether_remove_dead=true)": Operator.add_option,
    r"[Ll]eave out aether_\w+_dead": Operator.drop_options,
    r"Keep at least three members": Operator.give_up,
}
