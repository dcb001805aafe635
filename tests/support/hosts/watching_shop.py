# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A simulated cluster with one application, for status, capacity and the exporter."""

from __future__ import annotations

from contextlib import contextmanager

from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from simrc4.testing import Cluster
from simrc4.world import REPOSITORY

from support.files.slice_jars import slice_jar

CART = "org.example:cart:1.0.0"
SHOP = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'


class Shop(Cluster):
    @property
    def ids(self):
        return list(self.runs)

    def apply(self, folder, *manifest):
        """Ask for three instances of the cart, which serves /cart."""
        routes = [("GET", "/cart", "public")]
        jar = slice_jar(folder / "cart.jar", CART, (), routes, more=manifest).read_bytes()
        for name in self.ids:
            self.disks[name].files[f"{REPOSITORY}/{path_of(CART)}"] = jar
        self.post("/blueprints", SHOP)

    def deploy(self, folder, *manifest):
        self.apply(folder, *manifest)
        self.until(lambda: len(self.serving()) == 3)

    def post(self, path, body=b""):
        response = self.request(next(iter(self.running)), "POST", f"/api/v1{path}", body)
        assert response.status == 200, response.body

    def resize(self, seats):
        version = self.get(next(iter(self.running)), "/cluster/config")["configVersion"]
        self.post("/cluster/scale", {"count": seats, "expectedVersion": version})

    def grow(self):
        """Go from three members to five. Only such a cluster can shrink again."""
        self.admit("n4", "n5")
        self.resize(5)
        for name in ("n4", "n5"):
            self.start_node(name, f"{name}-1")
            self.advance(20)

    def scale(self, count):
        self.post("/scale", {"artifact": CART, "instances": count})
        self.until(lambda: len(self.serving()) == min(count, len(self.running)))

    def serving(self):
        """Name the members with an active instance."""
        slices = self.get(next(iter(self.running)), "/slices").get("slices", [])
        active = [one for entry in slices for one in entry["instances"] if one["state"] == "ACTIVE"]
        return sorted(one["nodeId"].partition("-")[0] for one in active)

    def set(self, *names, **switches):
        """Switch these members, or all."""
        for name in names or list(self.running):
            self.switch(name, **switches)


@contextmanager
def shop(folder=None, size=3, toml="", time_factor=0.1, **switches):
    """Form a cluster. With a ``folder`` for its JAR, the cart runs there."""
    with Shop(time_factor, **switches) as cluster:
        cluster.form(size, toml=toml)
        if folder:
            cluster.deploy(folder)
        yield cluster
