# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# What fires for which numbers, when, and that it ends with them; for `promtool test rules`, beside the rules as the role's template writes them.
# In each case the number of firing alerts of one name at some moments.
# tests/unit/roles/aether_monitoring/test_monitoring_rules.py knows that no alert is without a case.
---
rule_files: [aether_rules.yml]
evaluation_interval: 5s
tests:
  - name: The majority is lost, and comes back
    interval: 15s
    input_series:
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1 1 0 0 0 1 1'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherQuorumLost",alertstate="firing"})', eval_time: 45s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherQuorumLost",alertstate="firing"})', eval_time: 50s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherQuorumLost",alertstate="firing"})', eval_time: 70s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherQuorumLost",alertstate="firing"})', eval_time: 75s, exp_samples: []}

  - name: The next loss would be one too many
    interval: 15s
    input_series:
      - {series: 'aether_cluster_can_lose_members{cluster="shop"}', values: '1 0+0x16 1 1'}
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1+0x20'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '3+0x20'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherNoMargin",alertstate="firing"})', eval_time: 3m10s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherNoMargin",alertstate="firing"})', eval_time: 3m15s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherNoMargin",alertstate="firing"})', eval_time: 4m30s, exp_samples: []}

  - name: A cluster of one node has no margin, and nobody is told all the time
    interval: 15s
    input_series:
      - {series: 'aether_cluster_can_lose_members{cluster="shop"}', values: '0+0x40'}
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1+0x40'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '1+0x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherNoMargin",alertstate="firing"})', eval_time: 9m, exp_samples: []}

  - name: Without a quorum there is more to say than that there is no margin
    interval: 15s
    input_series:
      - {series: 'aether_cluster_can_lose_members{cluster="shop"}', values: '0+0x40'}
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '0+0x40'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '3+0x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherNoMargin",alertstate="firing"})', eval_time: 9m, exp_samples: []}

  - name: One host saves the state no more, and the keeper of another one is gone
    interval: 15s
    input_series:
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1+0x60'}
      - {series: 'aether_keeper_up{cluster="shop",node="n1"}', values: '1+0x60'}
      - {series: 'aether_keeper_up{cluster="shop",node="n2"}', values: '1+0x60'}
      - {series: 'aether_keeper_up{cluster="shop",node="n3"}', values: '1 1 0+0x58'}
      - {series: 'aether_state_confirmed_timestamp_seconds{cluster="shop",node="n1"}', values: '0+15x60'}
      - {series: 'aether_state_confirmed_timestamp_seconds{cluster="shop",node="n2"}', values: '0+0x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherStateNotSaved",alertstate="firing"})', eval_time: 5m25s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherStateNotSaved",alertstate="firing"})', eval_time: 6m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherStateNotSaved",alertstate="firing"})', eval_time: 11m, exp_samples: [{labels: '{}', value: 2}]}

  - name: One member heals within a minute, one stays faulty, and one needs a second restart
    interval: 15s
    input_series:
      - {series: 'aether_member_fault{cluster="shop",code="log_stopped",node="n1"}', values: '1+0x3 stale'}
      - {series: 'aether_member_fault{cluster="shop",code="leftover_copy",node="n2"}', values: '1+0x40'}
      - {series: 'aether_member_cures{cluster="shop",node="n3"}', values: '1+0x15 2+0x24'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMemberFaulty",node="n1",alertstate="firing"})', eval_time: 1m30s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMemberFaulty",alertstate="firing"})', eval_time: 3m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherMemberFaulty",alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{}', value: 2}]}

  - name: The heaps last for a week, and then for two hours
    interval: 15s
    input_series:
      - {series: 'aether_heap_left_seconds{cluster="shop",node="n1"}', values: '604800+0x15 7200+0x24'}
      - {series: 'aether_dht_left_seconds{cluster="shop",node="n1"}', values: '604800+0x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherRestartDue"})', eval_time: 3m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherRestartDue",alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{}', value: 1}]}

  - name: One archive stands still, one has a full disk for a while, and one is behind only briefly
    interval: 15s
    input_series:
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1+0x60'}
      - {series: 'aether_archive_behind_seconds{cluster="shop",node="n1"}', values: '0+15x60'}
      - {series: 'aether_archive_trouble{cluster="shop",node="n2"}', values: '1+0x23 0+0x36'}
      - {series: 'aether_archive_behind_seconds{cluster="shop",node="n3"}', values: '0+15x10 1+0x49'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherArchiveStalled",alertstate="firing"})', eval_time: 2m55s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherArchiveStalled",alertstate="firing"})', eval_time: 4m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherArchiveStalled",alertstate="firing"})', eval_time: 5m, exp_samples: [{labels: '{}', value: 2}]}
      - {expr: 'count(ALERTS{alertname="AetherArchiveStalled",alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{}', value: 1}]}

  - name: A host reboots, and later the cluster halts
    interval: 15s
    input_series:
      - {series: 'aether_member_ended{cluster="shop",node="n3"}', values: '0 1+0x30'}
      - {series: 'aether_cluster_halted{cluster="shop"}', values: '0+0x15 1+0x15'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMemberEnded",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMemberEnded",alertstate="firing"})', eval_time: 3m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherClusterHalted",alertstate="firing"})', eval_time: 3m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherClusterHalted",alertstate="firing"})', eval_time: 5m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherMemberEnded",alertstate="firing"})', eval_time: 5m, exp_samples: []}

  - name: No leader since second 15; a new one after a minute
    interval: 15s
    input_series:
      - {series: 'aether_cluster_leaderless_since_timestamp_seconds{cluster="shop"}', values: '_ 15 15 15 15 stale'}
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1+0x8'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherNoLeader",alertstate="firing"})', eval_time: 45s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherNoLeader",alertstate="firing"})', eval_time: 50s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherNoLeader",alertstate="firing"})', eval_time: 70s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherNoLeader",alertstate="firing"})', eval_time: 75s, exp_samples: []}

  - name: A new leader as soon as it is normal
    interval: 15s
    input_series:
      - {series: 'aether_cluster_leaderless_since_timestamp_seconds{cluster="shop"}', values: '_ 15 15 stale'}
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1+0x8'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherNoLeader",alertstate="firing"})', eval_time: 30s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherNoLeader",alertstate="firing"})', eval_time: 45s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherNoLeader",alertstate="firing"})', eval_time: 60s, exp_samples: []}

  - name: No leader, for there is no majority
    interval: 15s
    input_series:
      - {series: 'aether_cluster_leaderless_since_timestamp_seconds{cluster="shop"}', values: '_ 15+0x8'}
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1 0+0x8'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherNoLeader",alertstate="firing"})', eval_time: 90s, exp_samples: []}

  - name: A member that froze right after the scrape of second 15 is alerted of within two intervals and a minute, and no more once it answers
    interval: 15s
    input_series:
      - {series: 'aether_member_up{cluster="shop",node="n1"}', values: '1+0x9'}
      - {series: 'aether_member_up{cluster="shop",node="n2"}', values: '1 1 0 0 0 0 0 1 1 1'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMemberDown",alertstate="firing"})', eval_time: 85s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMemberDown",alertstate="firing"})', eval_time: 90s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherMemberDown",alertstate="firing"})', eval_time: 100s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherMemberDown",alertstate="firing"})', eval_time: 105s, exp_samples: []}

  - name: A member that is restarted is back before
    interval: 15s
    input_series:
      - {series: 'aether_member_up{cluster="shop",node="n2"}', values: '1 0 0 1 0 0 1 1 1 1'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMemberDown",alertstate="firing"})', eval_time: 60s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMemberDown",alertstate="firing"})', eval_time: 90s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMemberDown",alertstate="firing"})', eval_time: 135s, exp_samples: []}

  - name: A member that starts again every 75 s
    interval: 15s
    input_series:
      - {series: 'aether_member_up{cluster="shop",node="n2"}', values: '1 0 0 0 1 1 0 0 0 1 1 0 0 0 1 1'}
      - {series: 'aether_member_restarts_total{cluster="shop",node="n2"}', values: '0+0x3 1+0x4 2+0x4 3 3'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMemberRestarting",alertstate="firing"})', eval_time: 205s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMemberRestarting",alertstate="firing"})', eval_time: 210s, exp_samples: [{labels: '{}', value: 1}]}

  - name: A member that answers one poll in four, and one that is back from an outage
    interval: 15s
    input_series:
      - {series: 'aether_member_up{cluster="shop",node="n2"}', values: '1 0 0 0 1 0 0 0 1 0 0 0 1'}
      - {series: 'aether_member_up{cluster="shop",node="n3"}', values: '1 0+0x9 1 1'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMemberFlapping",alertstate="firing"})', eval_time: 175s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMemberFlapping",alertstate="firing"})', eval_time: 180s, exp_samples: [{labels: '{}', value: 1}]}

  - name: A member without state
    interval: 15s
    input_series:
      - {series: 'aether_member_healthy{cluster="shop",node="n2"}', values: '1 0+0x21 1 1'}
      - {series: 'aether_member_up{cluster="shop",node="n2"}', values: '1+0x25'}
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1+0x25'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMemberUnsound",alertstate="firing"})', eval_time: 5m10s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMemberUnsound",alertstate="firing"})', eval_time: 5m15s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherMemberUnsound",alertstate="firing"})', eval_time: 5m45s, exp_samples: []}

  - name: A member that is down is not told of twice
    interval: 15s
    input_series:
      - {series: 'aether_member_healthy{cluster="shop",node="n2"}', values: '0+0x40'}
      - {series: 'aether_member_up{cluster="shop",node="n2"}', values: '0+0x40'}
      - {series: 'aether_cluster_quorum{cluster="shop"}', values: '1+0x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMemberUnsound",alertstate="firing"})', eval_time: 9m, exp_samples: []}

  - name: Two leaders
    interval: 15s
    input_series:
      - {series: 'aether_cluster_finding{cluster="shop",code="two_leaders"}', values: '_ 1+0x21 stale'}
      - {series: 'aether_cluster_finding{cluster="shop",code="lists_differ",node="n1"}', values: '1+0x24'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMembersDisagree",alertstate="firing"})', eval_time: 5m10s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMembersDisagree",alertstate="firing"})', eval_time: 5m15s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherMembersDisagree",alertstate="firing"})', eval_time: 6m20s, exp_samples: []}

  - name: Two members that do not see two others are one finding
    interval: 15s
    input_series:
      - {series: 'aether_cluster_finding{cluster="shop",code="split_views",node="n1"}', values: '1+0x24'}
      - {series: 'aether_cluster_finding{cluster="shop",code="split_views",node="n2"}', values: '1+0x24'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMembersDisagree",alertstate="firing"})', eval_time: 5m15s, exp_samples: [{labels: '{}', value: 1}]}

  - name: A certificate that should have been renewed, and is
    interval: 15s
    input_series:
      - {series: 'aether_certificate_left_seconds{cluster="shop",node="n1"}', values: '259300 259200 259190 259180 259170 259160 259150 604800 604800'}
      - {series: 'aether_certificate_renewal{cluster="shop",node="n1",state="HEALTHY"}', values: '1+0x12'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherCertificateEnding",alertstate="firing"})', eval_time: 85s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherCertificateEnding",alertstate="firing"})', eval_time: 90s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherCertificateEnding",alertstate="firing"})', eval_time: 105s, exp_samples: []}

  - name: A node that cannot renew its certificate, and a file that is near its end
    interval: 15s
    input_series:
      - {series: 'aether_certificate_left_seconds{cluster="shop",node="n1"}', values: '400000+0x12'}
      - {series: 'aether_certificate_renewal{cluster="shop",node="n1",state="FAILED"}', values: '1+0x12'}
      - {series: 'aether_certificate_left_seconds{cluster="shop",file="/etc/client.pem"}', values: '2000000+0x12'}
      - {series: 'aether_certificate_renewal{cluster="shop",file="/etc/client.pem",state="DUE"}', values: '1+0x12'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherCertificateEnding",alertstate="firing"})', eval_time: 55s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherCertificateEnding",alertstate="firing"})', eval_time: 60s, exp_samples: [{labels: '{}', value: 2}]}

  - name: A certificate that is as it should be
    interval: 15s
    input_series:
      - {series: 'aether_certificate_left_seconds{cluster="shop",node="n1"}', values: '400000+0x12'}
      - {series: 'aether_certificate_renewal{cluster="shop",node="n1",state="HEALTHY"}', values: '1+0x12'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherCertificateEnding",alertstate="firing"})', eval_time: 2m, exp_samples: []}

  - name: The last day of a certificate
    interval: 15s
    input_series:
      - {series: 'aether_certificate_left_seconds{cluster="shop",node="n1"}', values: '86410 86399 86384 86369 86354 86339 604800 604800'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherCertificateEndsSoon",alertstate="firing"})', eval_time: 70s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherCertificateEndsSoon",alertstate="firing"})', eval_time: 75s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherCertificateEndsSoon",alertstate="firing"})', eval_time: 90s, exp_samples: []}

  - name: An instance that does not start, and then does
    interval: 15s
    input_series:
      - {series: 'aether_slice_wanted_instances{cluster="shop",artifact="org.example:cart:1.0.0"}', values: '3+0x24'}
      - {series: 'aether_slice_active_instances{cluster="shop",artifact="org.example:cart:1.0.0"}', values: '3 2+0x21 3 3'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherSlicesMissing",alertstate="firing"})', eval_time: 5m10s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherSlicesMissing",alertstate="firing"})', eval_time: 5m15s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherSlicesMissing",alertstate="firing"})', eval_time: 5m45s, exp_samples: []}

  - name: A blueprint that the product removed, until it is applied again
    interval: 15s
    input_series:
      - {series: 'aether_blueprint_removed{cluster="shop",blueprint="org.example:shop:2.0.0"}', values: '_ 1 1 _ _'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherBlueprintRemoved",alertstate="firing"})', eval_time: 0s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherBlueprintRemoved",alertstate="firing"})', eval_time: 15s, exp_samples: [{labels: '{}', value: 1}]}

  - name: The application fails from the second minute on, despite a good answer, until it is repaired
    interval: 15s
    input_series:
      - {series: 'aether_application_up{cluster="shop",node="n1"}', values: '1+0x3 0+0x4 1 0+0x5 1+0x8'}
      - {series: 'aether_member_has_state{cluster="shop",node="n1"}', values: '1+0x24'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherApplicationFailing",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherApplicationFailing",alertstate="firing"})', eval_time: 2m45s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherApplicationFailing",alertstate="firing"})', eval_time: 3m45s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherApplicationFailing",alertstate="firing"})', eval_time: 5m, exp_samples: []}

  - name: A member that restarts, one that is drained, one that is out of sync and one that is not checked
    interval: 15s
    input_series:
      - {series: 'aether_application_up{cluster="shop",node="n1"}', values: '1+0x3 0 stale _ 0 0 1+0x8'}
      - {series: 'aether_member_has_state{cluster="shop",node="n1"}', values: '1+0x4 0 0 0 1+0x9'}
      - {series: 'aether_application_up{cluster="shop",node="n2"}', values: '0+0x17'}
      - {series: 'aether_member_has_state{cluster="shop",node="n2"}', values: '1+0x17'}
      - {series: 'aether_member_lifecycle{cluster="shop",node="n2",state="DRAINING"}', values: '1+0x17'}
      - {series: 'aether_application_up{cluster="shop",node="n3"}', values: '0+0x17'}
      - {series: 'aether_member_has_state{cluster="shop",node="n3"}', values: '0+0x17'}
      - {series: 'aether_application_checked{cluster="shop",node="n4"}', values: '0+0x17'}
      - {series: 'aether_member_has_state{cluster="shop",node="n4"}', values: '1+0x17'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherApplicationFailing",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherApplicationFailing",alertstate="firing"})', eval_time: 2m30s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherApplicationFailing",alertstate="firing"})', eval_time: 3m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherApplicationFailing",alertstate="firing"})', eval_time: 4m, exp_samples: []}

  - name: Routes that stay lost, but not those that come back
    interval: 15s
    input_series:
      - {series: 'aether_slice_lost_routes{cluster="shop",artifact="org.example:cart:1.0.0",node="n1"}', values: '2 2 0 2 2 2 2 2'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherRoutesLost",alertstate="firing"})', eval_time: 1m15s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherRoutesLost",alertstate="firing"})', eval_time: 1m45s, exp_samples: [{labels: '{}', value: 1}]}

  - name: A consumer that stays lost
    interval: 15s
    input_series:
      - {series: 'aether_slice_loses_messages{cluster="shop",artifact="org.example:mail:1.0.0"}', values: '1 1 0 1 1 1 1'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMessagesLost",alertstate="firing"})', eval_time: 1m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMessagesLost",alertstate="firing"})', eval_time: 1m15s, exp_samples: [{labels: '{}', value: 1}]}

  - name: A copy that does not come back
    interval: 15s
    input_series:
      - {series: 'aether_cluster_data_whole{cluster="shop"}', values: '0 0 0 1 0+0x14 1 1'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherCopiesMissing",alertstate="firing"})', eval_time: 3m45s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherCopiesMissing",alertstate="firing"})', eval_time: 4m15s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherCopiesMissing",alertstate="firing"})', eval_time: 5m, exp_samples: []}

  - name: A partition stays without an owner, and another one soon has a new one
    interval: 15s
    input_series:
      - {series: 'aether_data_finding{cluster="shop",code="data_not_served",node="n1"}', values: '1+0x10 stale'}
      - {series: 'aether_data_finding{cluster="shop",code="data_not_served",node="n2"}', values: '1+0x4 stale'}
      - {series: 'aether_data_finding{cluster="shop",code="copy_missing",node="n3"}', values: '1+0x16'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherPartitionNotServed",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherPartitionNotServed",alertstate="firing"})', eval_time: 2m30s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherPartitionNotServed",alertstate="firing"})', eval_time: 4m, exp_samples: []}

  - name: Two members raise the same warning, and take it back
    interval: 15s
    input_series:
      - {series: 'aether_operator_warning{cluster="shop",code="backup-config-missing",node="n1"}', values: '1+0x10 stale'}
      - {series: 'aether_operator_warning{cluster="shop",code="backup-config-missing",node="n2"}', values: '1+0x10 stale'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherCriticalWarning",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherCriticalWarning",alertstate="firing"})', eval_time: 2m30s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherCriticalWarning",alertstate="firing"})', eval_time: 4m, exp_samples: []}

  - name: A busy node
    interval: 15s
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.7 0.71+0x21 0.7 0.7'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.7+0x24'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherCpuHigh",alertstate="firing"})', eval_time: 5m10s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherCpuHigh",alertstate="firing"})', eval_time: 5m15s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherCpuHigh",alertstate="firing"})', eval_time: 5m45s, exp_samples: []}

  - name: A node without a rest
    interval: 15s
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.9 0.91+0x5 0.9 0.9'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.9+0x24'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherCpuCritical",alertstate="firing"})', eval_time: 70s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherCpuCritical",alertstate="firing"})', eval_time: 75s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherCpuCritical",alertstate="firing"})', eval_time: 105s, exp_samples: []}

  - name: Memory pressure
    interval: 15s
    input_series:
      - {series: 'aether_heap_usage_ratio{cluster="shop",node="n1"}', values: '0.8 0.81+0x21 0.8 0.8'}
      - {series: 'aether_heap_usage_ratio{cluster="shop",node="n2"}', values: '0.8+0x24'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherHeapHigh",alertstate="firing"})', eval_time: 5m10s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherHeapHigh",alertstate="firing"})', eval_time: 5m15s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherHeapHigh",alertstate="firing"})', eval_time: 5m45s, exp_samples: []}

  - name: More instances than nodes, until there is one more
    interval: 15s
    input_series:
      - {series: 'aether_slice_wanted_instances{cluster="shop",artifact="org.example:cart:1.0.0"}', values: '3 4+0x30'}
      - {series: 'aether_slice_wanted_instances{cluster="shop",artifact="org.example:pay:1.0.0"}', values: '3+0x30'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '3+0x21 4+0x9'}
      - {series: 'aether_cluster_on_duty_members{cluster="shop"}', values: '2+0x30'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherMoreSlicesThanNodes",alertstate="firing"})', eval_time: 5m10s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherMoreSlicesThanNodes",alertstate="firing"})', eval_time: 5m15s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherMoreSlicesThanNodes",alertstate="firing"})', eval_time: 5m30s, exp_samples: []}

  - name: The exporter is not heard
    interval: 15s
    input_series:
      - {series: 'up{job="aether",instance="127.0.0.1:9185"}', values: '1 0 0 0 0 0 1 1'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherExporterDown",alertstate="firing"})', eval_time: 70s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherExporterDown",alertstate="firing"})', eval_time: 75s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherExporterDown",alertstate="firing"})', eval_time: 90s, exp_samples: []}

  - name: Nobody has told Prometheus of the exporter
    interval: 15s
    input_series:
      - {series: 'up{job="node",instance="127.0.0.1:9100"}', values: '1+0x8'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherExporterDown",alertstate="firing"})', eval_time: 55s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherExporterDown",alertstate="firing"})', eval_time: 60s, exp_samples: [{labels: '{}', value: 1}]}

  - name: No member answers any more, and one does again
    interval: 15s
    input_series:
      - {series: 'aether_exporter_last_success_timestamp_seconds{cluster="shop"}', values: '0 15 15 15 15 15 15 15 15 135 150'}
      - {series: 'aether_exporter_failures_total{cluster="shop"}', values: '0 0 1 2 3 4 5 6 7 7 7'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherNobodyAnswers",alertstate="firing"})', eval_time: 90s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherNobodyAnswers",alertstate="firing"})', eval_time: 95s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherNobodyAnswers",alertstate="firing"})', eval_time: 130s, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherNobodyAnswers",alertstate="firing"})', eval_time: 135s, exp_samples: []}

  - name: No member has ever answered
    interval: 15s
    input_series:
      - {series: 'aether_exporter_failures_total{cluster="shop"}', values: '1+1x8'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherNobodyAnswers",alertstate="firing"})', eval_time: 25s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherNobodyAnswers",alertstate="firing"})', eval_time: 30s, exp_samples: [{labels: '{}', value: 1}]}

  - name: The traffic is on a side that the exporter does not know
    interval: 15s
    input_series:
      - {series: 'aether_side_unwatched{cluster="shop",side="green"}', values: '1+0x8'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherTrafficNotWatched",alertstate="firing"})', eval_time: 55s, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherTrafficNotWatched",alertstate="firing"})', eval_time: 60s, exp_samples: [{labels: '{}', value: 1}]}

  - name: What a person reads
    interval: 15s
    input_series:
      - {series: 'aether_member_up{cluster="shop",node="n2"}', values: '0+0x10'}
      - {series: 'aether_member_trouble{cluster="shop",node="n2",kind="hanging"}', values: '1+0x10'}
    alert_rule_test:
      - eval_time: 60s
        alertname: AetherMemberDown
        exp_alerts:
          - exp_labels: {cluster: shop, node: n2, severity: critical}
            exp_annotations:
              summary: n2 of shop does not answer (hanging)
              description: >-
                The node is down or hangs, or it refuses the key or certificate of the exporter.
