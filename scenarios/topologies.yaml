# yaml-language-server: $schema=../schema/scenario.schema.json
# Which overlay spreads infos fastest, and what does it cost in bytes?
#
# The same 30 nodes gossip over nine fixed overlays and over the one that the protocol builds by itself, with 5 ms on every
# connection. `gossipsim sweep topologies` runs them all; `gossipsim run` runs the ring, and --set
# cluster.overlay=star any other.
#
# Look at the convergence curves: time follows the diameter, which is 29 hops in the line and 2 in the star. Bytes follow the number
# of connections: line, star and tree have 29, the full mesh has 435, and its nodes are so busy with duplicates that one hop takes
# longer than the two of the star. The star is fast and cheap in total, but every byte passes through its hub (bytes.perNode.max).

name: topologies
description: Which overlay spreads infos fastest, and what does it cost in bytes?
seeds: 6
duration: 12 s

cluster:
  nodes: 30
  overlay: ring
  start: { ids: at-start, listen: early } # the defaults of a fixed overlay, so that the self-organizing one starts alike

network:
  sites: { latency: 5 ms }

expect:
  membership.time: { max: 3 s }

sweep:
  cluster.overlay: [line, ring, grid, tree, small-world, random, scale-free, star, full-mesh, self-organizing]
  metrics: [membership.time, dissemination.t99.p50, steady.bytesPerSecond, bytes.perNode.max]
