# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The process that renews a maintenance mark ends with its step, and with its run."""

import subprocess
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.waiting import wait_for
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts import mark_renewal

pytestmark = pytest.mark.processes


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.parametrize("ending", ["step", "run"])
def test_renewals_end(tmp_path, monkeypatch, ending):
    def is_left_alone():
        mark.unlink(missing_ok=True)
        time.sleep(0.2)
        return not mark.exists()

    monkeypatch.setattr(mark_renewal, "RENEW_EVERY", 0.01)
    mark = tmp_path / "maintenance"
    renewal = mark_renewal.MarkRenewal(tmp_path, "n1")
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as run:
        renewal.start(mark.touch, run.pid)
        assert wait_for(mark.exists, 10)
        mark.unlink()
        assert wait_for(mark.exists, 10)
        if ending == "step":
            renewal.stop()
        else:
            run.kill()
        assert wait_for(is_left_alone, 10)
