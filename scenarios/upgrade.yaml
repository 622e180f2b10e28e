# yaml-language-server: $schema=../schema/scenario.schema.json
# What happens while a cluster is upgraded from 23.1 to 25.4, and what does it pay before and after?
#
# From 1 min on, one node after the other drains, stops and returns as the newer release, with the minute in between that CockroachDB's manual
# recommends. Both releases gossip with each other all the time. Node 1 publishes `setting` every 10 s.
#
# Look at the chart of bytes per second: it falls step by step. "membership" (--verbose) is lost and regained with each node that
# returns, and the row of `setting` under "Dissemination by key" in summary.md shows whether anybody missed news.
# `--set faults.0.upgrade.to=cockroach-22.1` is a downgrade.

name: upgrade
description: What happens while a cluster is upgraded from 23.1 to 25.4, and what does it pay before and after?
duration: 14 min

cluster:
  nodes: 9
  join: { first: 3 }

network:
  sites: { latency: 0.5 ms }
  jitter: { kind: lognormal, sigma: 0.1 }

protocol:
  preset: cockroach-23.1

workload:
  - use: cockroach-23.1
  - { key: setting, from: 1, every: 10 s, size: 1 KiB }

faults:
  - { upgrade: { to: cockroach-25.4 }, at: 1 min }

expect:
  dissemination.t99.max: { keys: setting, max: 5 s }
  bytes.total:
    - { from: 30 s, to: 1 min, max: 700 KiB }
    - { from: 13 min, to: 13.5 min, max: 400 KiB }
