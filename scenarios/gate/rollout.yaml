# yaml-language-server: $schema=../../schema/scenario.schema.json
# Is a rolling restart of the library's nodes still cheap?
#
# `npm run gate` answers that. A graceful restart should make only the node's children renew their records.

version: 2
name: gate-rollout
description: Is a rolling restart of the library's nodes still cheap?
duration: 14 s
seeds: 6

protocol: { preset: gossipsim }
cluster:
  nodes: 15
  placement: round-robin
  locality: "region={site}"
  join: { first: 3 }
  start: { within: 500 ms, order: ids }
network: { sites: { names: [eu, us, ap], latency: 60 ms, within: 0.5 ms } }

workload: []

faults:
  - { at: 4 s, stop: 1-8, each: 1 s, drain: 300 ms, restart: 500 ms }

expect:
  bytes.wire: { from: 4 s, max: 460 kB }
# Bytes vary with the shape of the tree, so the limit above is the tighter check.
baseline: { threshold: 25 %, metrics: [bytes.wire] }
