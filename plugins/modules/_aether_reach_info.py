#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_reach_info
short_description: Private - test which ports of other hosts a host can reach
description:
  - It tests all ports in O(targets) at the same time.
  - M(pragmatica.aether.aether_preflight) turns the results into findings.
options:
  seconds:
    description: Seconds for which it waits for answers.
    type: float
    default: 3
  me:
    description: The inventory name of this host.
    type: str
    default: ""
  targets:
    description: The ports to test. The action plugin sets them with C(reach_targets) in
      C(module_utils/host/preflight/reachability.py).
    type: list
    elements: dict
    default: []
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import errno
import socket
import time
from typing import Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.options import options
from ..module_utils.host.preflight import listening
from ..module_utils.host.system.threads import ask_at_once

# A packet with a version of QUIC that no server has (RFC 9000, 15). It answers with its versions.
QUIC = b"\xc0\x1a\x2a\x3a\x4a\x08aether-1\x08aether-2".ljust(listening.DATAGRAM, b"\0")
# Seconds after which an unanswered test is repeated, because a single lost packet is no block. The
# kernel repeats a lost SYN only after 1 s and 3 s.
REPEAT = 0.4
LOOKUP = 11.0  # seconds in which a resolver says that its servers do not answer
# These errors come from firewalls, on the way or on this host.
REJECTED = {
    errno.ECONNREFUSED,
    errno.ECONNRESET,
    errno.EACCES,
    errno.EPERM,
    errno.EHOSTUNREACH,
    errno.ENETUNREACH,
}


ARGUMENT_SPEC = {**options(seconds=3.0, me=""), **options("dict", targets=[])}


class Outcome(NamedTuple):
    result: str
    detail: str = ""
    source: str = ""
    resolved: str = ""


def test(target: dict[str, Any], me: str, seconds: float) -> Outcome:
    """Test one port of one host, within ``seconds`` after its name was looked up."""
    is_tcp, method = target["protocol"] == "tcp", target["method"]
    packet = QUIC if method == "quic" else listening.question(me, target["name"])
    kind = socket.SOCK_STREAM if is_tcp else socket.SOCK_DGRAM
    try:
        found = socket.getaddrinfo(target["address"], target["port"], type=kind)
    except socket.gaierror as error:
        return Outcome("unresolved", error.strerror or str(error))
    family, address = found[0][0], found[0][4]
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        with socket.socket(family, kind) as connection:
            connection.settimeout(REPEAT)
            try:
                if is_tcp:
                    connection.connect(address)
                if method != "connect":
                    connection.sendto(packet, address)
                answer = b"" if is_tcp else connection.recv(listening.DATAGRAM)
                words = answer.partition(listening.ANSWER)[2].decode("utf-8", "replace").split()
                return Outcome("ok", " ".join(words[1:]), "".join(words[:1]), str(address[0]))
            except socket.timeout:
                continue
            except OSError as error:
                result = "refused" if error.errno in REJECTED else "error"
                return Outcome(result, error.strerror or str(error))
    return Outcome("timeout")


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    targets, me, seconds = (module.params[name] for name in ("targets", "me", "seconds"))
    silent = Outcome("unresolved", "no name server answers")
    probes = []
    for is_own in (False, True):  # the own listener last, because it tells who was heard
        asked = [target for target in targets if (target["host"] == me) is is_own]
        answers = ask_at_once(lambda target: test(target, me, seconds), asked, seconds + LOOKUP)
        for target, answer in zip(asked, answers):
            probes.append({**target, **(answer or silent)._asdict()})
    module.exit_json(changed=False, probes=probes)


if __name__ == "__main__":
    main()
