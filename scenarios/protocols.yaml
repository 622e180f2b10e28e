# yaml-language-server: $schema=../schema/scenario.schema.json
# How do CockroachDB's gossip, gossipsim's node, memberlist and push gossip compare on the same network, workload and fault?
#
# 30 nodes in three regions. Each publishes a 200 B value every 30 s, and one region is cut off for 5 s.
# `gossipsim sweep protocols --allow-code` runs all four, since push gossip is a module; `gossipsim run` runs
# CockroachDB, and --set protocol.preset=memberlist-lan another.
#
# Look at the convergence curves. CockroachDB forwards at once over open connections, so it takes little more than the latency, and
# pays with acknowledgements and high-water stamps. gossipsim's node does the same over a tree, which has fewer connections.
# memberlist and push gossip wait for their 200 ms rounds. memberlist stops
# retransmitting, so a value from during the partition misses the other side until the next one; this push gossip never stops, which heals the
# partition at once and costs the most bytes.

name: protocols
description: How do CockroachDB's gossip, gossipsim's node, memberlist and push gossip compare on the same network, workload and fault?
seeds: 3
duration: 120 s

cluster:
  nodes: 30
  join: { nodes: [1, 11, 21] }

network:
  sites: { names: [east, central, west], latency: 20 ms }

workload:
  - { key: "load:{node}", size: 200 B, from: all, at: 10 s, every: 30 s, phase: random }

faults:
  - { partition: [[west], [east, central]], at: 40 s, for: 5 s }

sweep:
  together:
    - label: protocol
      labels: [CockroachDB 25.4, gossipsim, memberlist LAN, push gossip]
      protocol: [{ preset: cockroach-25.4 }, { preset: gossipsim }, { preset: memberlist-lan }, { module: ../examples/protocols/push.mjs }]
  metrics: [dissemination.t99.p50, dissemination.t100.p99, bytes.wire]
