# yaml-language-server: $schema=../../schema/scenario.schema.json
# Do nodes that choose their own peers still form a cluster, and keep it, as cheaply as they did?
#
# `npm run gate` answers that. There are more nodes than the first can serve, and the run outlasts the first culling.

version: 2
name: gate-joining
description: Do nodes that choose their own peers still form a cluster, and keep it, as cheaply as they did?
duration: 70 s
seeds: 20

protocol: { preset: cockroach-25.4 }
cluster: { nodes: 8 }
network: { sites: { latency: 1 ms } }

workload: [{ key: "load:{node}", from: all, every: 10 s, size: 100 B }]

expect: { invariants: hold }
baseline:
  threshold: 5 %
  # The median and the busiest node jump with the shape of the tree.
  metrics: [bytes.wire, bytes.total, warmup.bytes, dissemination.arrival.mean, dissemination.delivered]
