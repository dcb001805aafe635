# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
name: Release

"on":
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: galaxy
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      # Galaxy never replaces a version.
      - name: Refuse a tag that is not a finished release
        run: |
          refuse() { echo "::error::$1 See 'Make a release' in CONTRIBUTING.md."; exit 1; }
          grep -qxF "version: ${GITHUB_REF_NAME#v}" galaxy.yml || refuse "galaxy.yml has another version than the tag."
          grep -qxF "$GITHUB_REF_NAME" CHANGELOG.rst || refuse "CHANGELOG.rst lacks this version."
          if grep -q '^repository: https://example' galaxy.yml; then refuse "galaxy.yml has an example as its repository."; fi
      - name: Build the collection
        run: |
          python -m pip install ansible-core
          python tests/tools/galaxy_links.py .
          ansible-galaxy collection build --output-path "$RUNNER_TEMP/dist"
      - name: Publish it on Galaxy
        env:
          GALAXY_API_KEY: ${{ secrets.GALAXY_API_KEY }}
        run: ansible-galaxy collection publish --token "$GALAXY_API_KEY" "$RUNNER_TEMP"/dist/*.tar.gz
