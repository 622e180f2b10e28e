# yaml-language-server: $schema=../schema/scenario.schema.json
# Which topology spreads one key to 200 nodes fastest, and what does it cost?
#
# `gossipsim compare overlays` runs all three. Look at the update time beside the busiest node: the star takes one hop,
# but its hub sends every copy.

name: overlays
description: Which topology spreads one key to 200 nodes fastest, and what does it cost?
seeds: 4
duration: 14 s

protocol: { preset: cockroach-25.4 }

cluster:
  nodes: 200
  overlay: tree
  descriptors: auto # far quicker: nodes learn each other's addresses only where that would affect your keys

network:
  sites: { latency: 5 ms }

workload:
  - { key: config, from: 1, at: 6 s, size: 1 KiB }

sweep:
  cluster.overlay: [ring, star, tree]
