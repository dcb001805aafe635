# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
namespace: pragmatica
name: aether
version: 0.16.0
readme: README.md
authors:
  - Contributors to the pragmatica.aether project
description: Operates clusters of Aether, a clustered Java runtime, with gates that keep the majority
license:
  - GPL-3.0-or-later
tags: [application, infrastructure, aether, cluster, java, quorum, rolling]
dependencies: {}
# Galaxy demands this address. Set it before you publish the collection.
repository: https://example.org/ansible-aether
build_ignore:
  - .ansible
  - .ansible-lint
  - .cache
  - .ci
  - .config
  - .coverage*
  - .dev
  - .git
  - .github
  - .gitignore
  - .hypothesis
  - .mypy_cache
  - .pytest_cache
  - .ruff_cache
  - ansible.cfg
  - bin
  - changelogs/.plugin-cache.yaml
  - changelogs/fragments
  - CONTRIBUTING.md
  - molecule
  - pyproject.toml
  - pytest.ini
  - tests
  - "*.tar.gz"
