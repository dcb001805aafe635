#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_artifact
short_description: Put the JAR of a slice where the members look for it
version_added: 0.1.0
description:
  - Copies the JAR of a slice to the disk of each host of the cluster, so that the members can start
    the slice. The task skips a host that already has the file with the same SHA-1.
  - If a member looks in the cluster's built-in repository first, the task also uploads the JAR
    there. An uploaded JAR must be smaller than 10 MB.
  - The task cannot copy to the hosts if it has C(async), if ssh is not available, or if
    O(endpoints) are not in the inventory. It then only uploads the JAR. The members find it if
    their setting C(slice.repositories) begins with C(builtin).
options:
  artifact:
    description: The name of the artifact, as GROUP:ARTIFACT:VERSION.
    type: str
    required: true
  src:
    description: The JAR, on the machine where the task runs. On the controller, a relative path starts at the working directory, or at the play as for
      other file tasks.
    type: path
    required: true
  overwrite:
    description: >-
      Replace a JAR that has the same name but different content. Running instances keep the old
      content until they restart.
    type: bool
    default: false
  timeout:
    description: Seconds to wait until every member in sync shows an upload.
    type: float
    default: 30.0
attributes:
  diff_mode:
    support: full
    description: Shows the SHA-1 before and after.
seealso:
  - module: pragmatica.aether.aether_blueprint
    description: Apply the blueprint that uses the JAR.
  - module: pragmatica.aether.aether_deploy
    description: Copy the JARs and deploy the blueprint in one task.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
  - pragmatica.aether.results.writes
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Upload the JAR of a slice
  pragmatica.aether.aether_artifact:
    artifact: org.example:my-slice:1.0.0
    src: my-slice-1.0.0.jar
"""

RETURN = r"""
msg:
  description: What was found or done, or what is wrong and what to do, as a sentence.
  returned: always
  type: str
endpoints:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: list
  elements: str
api:
  description: The API of the members, always V(rc4).
  returned: when a member was asked
  type: str
cluster:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
quorum:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
actions:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: list
  elements: dict
waited:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
failure:
  description: For branching on a failure, C(kind), which is C(bad_input), C(refused), C(write_failed), C(not_stored), C(jar_disk)
    or C(no_member_answers), and what belongs to it.
  returned: on failure
  type: dict
  sample: {kind: refused, sha1: da39a3ee5e6b4b0d3255bfef95601890afd80709}
artifact:
  description: C(artifact), its C(sha1) in the repository, or in check mode the new one, its C(size) in bytes, and whether it is C(deployed).
  returned: when the members were asked
  type: dict
  sample: {artifact: "org.example:my-slice:1.0.0", sha1: da39a3ee5e6b4b0d3255bfef95601890afd80709, size: 4711, deployed: false}
"""

from ..module_utils.run_operation import run_module
from ..module_utils.operations.applications import artifact

if __name__ == "__main__":
    run_module(artifact)
