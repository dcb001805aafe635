# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# The cases of rules_test.yml that take long, looked at once a minute; for `promtool test rules`, beside the rules as the role's template writes them.
---
rule_files: [aether_rules.yml]
evaluation_interval: 1m
tests:
  - name: Answers that take twice as long as half an hour ago, until that is how it is
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+600x100'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+60x39 2400+120x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 49m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 52m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 100m, exp_samples: []}

  - name: After a week of ten calls a second, they take 200 ms instead of 20
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '6048000+600x60'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '120960+12x39 121440+120x20'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 45m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 48m, exp_samples: [{labels: '{}', value: 1}]}

  - name: A restart after a week resets the counters, and the first calls are slow
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '6048000+600x40 stale 0+600x30'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '604800+60x40 stale 0 120+60x29'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 43m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 47m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 49m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 52m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 60m, exp_samples: []}

  - name: A slowdown that begins with a restart
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '6048000+600x40 stale 0+600x30'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '604800+60x40 stale 0+600x30'}
      - {series: 'aether_cpu_seconds_total{cluster="shop",node="n1"}', values: '9000+6x40 stale 0+6x30'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 50m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 62m, exp_samples: [{labels: '{}', value: 1}]}

  - name: While n1 restarts, n2 is slow for three minutes
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n2",slice="a:cart",artifact="a:cart:1"}', values: '0+600x70'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n2",slice="a:cart",artifact="a:cart:1"}', values: '0+60x40 3000+600x2 4260+60x26'}
      - {series: 'aether_cpu_seconds_total{cluster="shop",node="n1"}', values: '9000+6x40 stale 0+6x30'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 48m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 52m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 62m, exp_samples: []}

  - name: A new version is slower
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+600x40 stale'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+60x40 stale'}
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:2"}', values: '_x41 0+600x20'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:2"}', values: '_x41 0+600x20'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 50m, exp_samples: [{labels: '{}', value: 1}]}

  - name: No traffic, then steady traffic, then none again
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+0x44 0+600x29 18000+0x30'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+0x44 0+120x29 3600+0x30'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 40m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 52m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 62m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 82m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 100m, exp_samples: []}

  - name: A few slow calls at night
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+1x60'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+0.1x39 4+3x20'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 50m, exp_samples: []}

  - name: More calls go to the slice that was always slow
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+600x60'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+6x60'}
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:report",artifact="a:report:1"}', values: '0+10x39 400+600x20'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:report",artifact="a:report:1"}', values: '0+4x39 160+240x20'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 50m, exp_samples: []}

  - name: Twice as long as next to nothing is nothing
    interval: 1m
    input_series:
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+600x100'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+6x39 240+12x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherLatencyRising",alertstate="firing"})', eval_time: 52m, exp_samples: []}

  - name: All nodes together are busy, though one is not
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.5+0x10 0.9+0x60 0.3+0x60'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.5+0x10 0.6+0x60 0.3+0x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleOut",alertstate="firing"})', eval_time: 41m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherScaleOut",alertstate="firing"})', eval_time: 60m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherScaleOut",alertstate="firing"})', eval_time: 100m, exp_samples: []}

  - name: One busy node is no reason for another
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.95+0x80'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.4+0x80'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleOut",alertstate="firing"})', eval_time: 75m, exp_samples: []}

  - name: Nodes that are busy from the first scrape on
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.95+0x70'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleOut",alertstate="firing"})', eval_time: 29m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherScaleOut",alertstate="firing"})', eval_time: 30m, exp_samples: [{labels: '{}', value: 1}]}

  - name: Five nodes that are idle without traffic, and then are not
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.2+0x62 0.6+0x8'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.2+0x62 0.6+0x8'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n3"}', values: '0.2+0x62 0.6+0x8'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n4"}', values: '0.2+0x62 0.6+0x8'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n5"}', values: '0.2+0x62 0.6+0x8'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '5+0x70'}
      - {series: 'aether_cluster_complete{cluster="shop"}', values: '1+0x70'}
      - {series: 'aether_slice_wanted_instances{cluster="shop",artifact="a:cart:1"}', values: '3+0x70'}
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+0x70'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+0x70'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleIn",alertstate="firing"})', eval_time: 59m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="AetherScaleIn",alertstate="firing"})', eval_time: 60m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="AetherScaleIn",alertstate="firing"})', eval_time: 70m, exp_samples: []}

  - name: Three nodes stay, however idle they are
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n3"}', values: '0.1+0x70'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '3+0x70'}
      - {series: 'aether_cluster_complete{cluster="shop"}', values: '1+0x70'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleIn",alertstate="firing"})', eval_time: 65m, exp_samples: []}

  - name: A slice wants more instances than three members can run
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n3"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n4"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n5"}', values: '0.1+0x70'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '5+0x70'}
      - {series: 'aether_cluster_complete{cluster="shop"}', values: '1+0x70'}
      - {series: 'aether_slice_wanted_instances{cluster="shop",artifact="a:cart:1"}', values: '4+0x70'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleIn",alertstate="firing"})', eval_time: 65m, exp_samples: []}

  - name: Two busy members beside three idle ones
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.72+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.72+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n3"}', values: '0.01+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n4"}', values: '0.01+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n5"}', values: '0.01+0x70'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '5+0x70'}
      - {series: 'aether_cluster_complete{cluster="shop"}', values: '1+0x70'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleIn",alertstate="firing"})', eval_time: 65m, exp_samples: []}

  - name: A member is not measured
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n3"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n4"}', values: '0.1+0x70'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '5+0x70'}
      - {series: 'aether_cluster_complete{cluster="shop"}', values: '1+0x70'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleIn",alertstate="firing"})', eval_time: 65m, exp_samples: []}

  - name: A member is not healthy
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n3"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n4"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n5"}', values: '0.1+0x70'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '5+0x70'}
      - {series: 'aether_cluster_complete{cluster="shop"}', values: '0+0x70'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleIn",alertstate="firing"})', eval_time: 65m, exp_samples: []}

  - name: A slice is slow although the processors are idle
    interval: 1m
    input_series:
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n1"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n2"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n3"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n4"}', values: '0.1+0x70'}
      - {series: 'aether_cpu_usage_ratio{cluster="shop",node="n5"}', values: '0.1+0x70'}
      - {series: 'aether_cluster_members{cluster="shop"}', values: '5+0x70'}
      - {series: 'aether_cluster_complete{cluster="shop"}', values: '1+0x70'}
      - {series: 'aether_slice_timed_calls_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+600x70'}
      - {series: 'aether_slice_call_seconds_total{cluster="shop",node="n1",slice="a:cart",artifact="a:cart:1"}', values: '0+900x70'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="AetherScaleIn",alertstate="firing"})', eval_time: 65m, exp_samples: []}
