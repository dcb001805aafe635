# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Watches sandbox hosts while they are patched and rebooted."""

from __future__ import annotations

from client import Repeated, failure

THREE, BALANCER = ["n1", "n2", "n3"], "lb"
CART = "org.example:cart:1.0.0"
SHOP = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "%s"\ninstances = 3\n' % CART


def starts(lab):
    return [lab.started(host) for host in THREE]


def boots(lab):
    return [lab.pool.init_pid(host) for host in THREE]


def differ(before, now):
    return [host for host, first, second in zip(THREE, before, now) if first != second]


class Asking(Repeated):
    def __init__(self, address, path):
        super().__init__([address], every=0.05)
        self.path, self.answers = path, set()

    def once(self):
        self.answers.add(failure(self.members[0], "GET", self.path))
