# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
playbooks/change_members.yml:
  Leave a cluster alone that a switchover has stopped:
    runs: {aether__plan.plan.stays_stopped: true}
    skips: {aether__plan.plan.stays_stopped: false}
  Give the founders the data of an earlier cluster:
    runs: {aether__plan.plan.founders: [n1, n2, n3]}
    skips: {aether__plan.plan.founders: []}
  Stop if another node has failed:
    accepts: {aether__batch_variables: [{aether__has_started: true}]}
    refuses: {aether__batch_variables: [{aether__has_started: true}, {}]}
  Keep the cluster's state on the hosts:
    runs: {aether__stays_stopped: null}
    skips: {aether__stays_stopped: true}
  Verify the cluster:
    runs: {aether__stays_stopped: null}
    skips: {aether__stays_stopped: true}

playbooks/deploy.yml:
  Check that a blueprint is named:
    accepts: {aether__blueprint: shop.toml}
    refuses: {aether__blueprint: ''}
  Release the new version:
    fails: {aether__release.failed: true, aether__release.failure: null}
    succeeds:
      - aether__release.failed: false
      - aether__release.failure: {kind: timeout}
  Write the outcome to aether_release_file:
    runs: {aether_release_file: outcome.json}
    skips: {aether_release_file: null}
  Show the outcome, and fail if the new version does not run:
    accepts: {aether__release.failure: null}
    refuses: {aether__release.failure: {kind: timeout}}

playbooks/migrations.yml:
  Take the cluster's lock:
    runs: {aether_migration_retry: orders}
    skips: {aether_migration_retry: null}
  Return the cluster's lock:
    runs: {aether__repairs: true}
    skips: {aether__repairs: false}

playbooks/scale_slices.yml:
  Check that a slice or a blueprint is named:
    skips: {aether_slice_instances: 3}
    runs:
      - aether_artifact: cart
      - aether_blueprint: shop.toml
      - aether_instances: 2
      - aether_slice_instances: null
    accepts:
      - aether_artifact: cart
        aether_instances: 2
      - aether_artifact: null
        aether_instances: null
        aether_blueprint: shop.toml
    refuses:
      - aether_blueprint: shop.toml
      - aether_artifact: null
      - aether_instances: null
  Scale the slice or apply the blueprint:
    fails: {aether__scaled.failed: true, aether__scaled.failure: null}
    succeeds:
      - aether__scaled.failed: false
      - aether__scaled.failure: {kind: timeout}
  Fail if the last attempt has failed:
    runs: {aether__scaled.failure: {kind: timeout}}
    skips: {aether__scaled.failure: null}

playbooks/stop_old_member.yml:
  Stop the old member for good:
    runs: {aether__planned_on: n2}
    skips: {aether__planned_on: ''}

playbooks/undeploy.yml:
  Check that an application is named:
    accepts: {aether_blueprint: 'org.example:shop'}
    refuses: {aether_blueprint: shop.toml}

playbooks/uninstall.yml:
  Show or refuse the plan:
    accepts: {aether__removal.msg: ''}
    refuses: {aether__removal.msg: Members still run.}
  Remove the cluster:
    runs: {aether__removal.done: false}
    skips: {aether__removal.done: true}
  Renew the cluster's lock:
    runs: {aether__removal.members: [n1]}
    skips: {aether__removal.members: [n2]}
  Stop the services, and remove their files and users:
    runs: {aether__removal.parts: [n1]}
    skips: {aether__removal.parts: [n2]}
  Show the outcome:
    runs: {ansible_check_mode: false}
    skips: {ansible_check_mode: true}
  Return the cluster's lock:
    runs: {aether__removal.members: [n1]}
    skips: {aether__removal.members: [n2]}
