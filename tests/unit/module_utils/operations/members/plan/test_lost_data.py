# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a cluster that is down has lost, by the JARs of its saved state."""

import zipfile
from types import SimpleNamespace

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import (
    Plan,
    Step,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host import disk
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    lost_data,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import choice, lineage
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved import jar_in

CART = "org.example:cart:1.0.0"


def test_the_saved_jars_name_the_loss(tmp_path, monkeypatch):
    path = jar_in(str(tmp_path), CART)
    path.parent.mkdir()
    with zipfile.ZipFile(path, "w") as jar:
        jar.writestr("META-INF/resources.toml", "[streams.events]")
    copy = lineage.Copy(lineage.Version(1, "", ""), path=str(tmp_path), slices=(CART,))
    chosen = choice.Choice("", (choice.Candidate("n1", copy),))
    monkeypatch.setattr(lost_data, "choose", lambda keepers, is_asked: chosen)
    session = SimpleNamespace(
        disks=disk.OwnDisks({"n1": disk.Disk("", "", "")}),
        folder=str(tmp_path),
    )
    order = Plan("start", (Step("n1", "form"),), anew=True)
    loss = lost_data.data_lost_by(session, Look(("n1",), ()), order, [], is_allowed=False)
    assert loss.names == ["the stream events"]
    assert [refusal.code for refusal in loss.refusals()] == ["data_loss"]
