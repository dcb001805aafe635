# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run one node without a JAR: ``python3 tests/sandbox/node/simrc4 -D… --node-id=n1-1 …``."""

import os
import sys

sys.path[0] = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))

from simrc4.process import main

sys.exit(main(sys.argv[1:], {}))
