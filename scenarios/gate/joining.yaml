# yaml-language-server: $schema=../../schema/scenario.schema.json
# Do nodes that choose their own peers still form a cluster, and form it again when its first node dies?
#
# `npm run gate` answers that.

version: 2
name: gate-joining
description: Do nodes that choose their own peers still form a cluster, and form it again when its first node dies?
duration: 20 s
seeds: 12

protocol: { preset: cockroach-25.4 }
cluster: { nodes: 8 }
network: { sites: { latency: 1 ms } }

workload: [{ key: "load:{node}", from: all, every: 2 s, size: 100 B }]

expect: { invariants: hold }
baseline: { threshold: 5 % }
