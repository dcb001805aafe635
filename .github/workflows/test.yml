# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
name: Test

"on":
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:
  workflow_call:  # before a release

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: |
            3.9
            3.11
            3.12
            3.13
      - name: Run the tests, as root for the sandbox hosts
        run: sudo env "PATH=$PATH" .ci/run

  long-parts:
    strategy:
      fail-fast: false
      matrix:
        part: [series, release]
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: |
            3.9
            3.11
            3.12
            3.13
      - name: Run one of the parts that run only on request
        run: sudo env "PATH=$PATH" bin/test ${{ matrix.part }}

  system-python:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Run the quickstart
        run: sudo bin/quickstart && sudo bin/quickstart --down
      - name: Run the tests and the quickstart without root
        run: bin/test

  pre-release:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: |
            3.9
            3.11
            3.12
            3.13
      - name: Install the test tools
        run: sudo env "PATH=$PATH" bin/test tests/unit/module_utils/cluster/test_quorum.py
      - name: Install the newest pre-release of ansible-core
        run: sudo .dev/venv/bin/pip install --upgrade --pre ansible-core
      - name: Run the unit tests
        run: sudo env "PATH=$PATH" bin/test unit lengthy
