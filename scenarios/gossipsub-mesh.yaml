# yaml-language-server: $schema=../schema/scenario.schema.json
# What do gossipsub's mesh degree and IDONTWANT trade in time and bytes?
#
#   npx gossipsim sweep gossipsub-mesh --allow-code
#
# 100 nodes with about 20 peers each spread blocks of 128 KiB over links of 50 Mbit/s. Look at time-and-bytes.png.
#
# Result: Bytes grow in proportion to the degree. Time is lowest at a degree of 6 to 8, and rises again as more copies
# share each uplink. IDONTWANT saves about a third of the bytes, more in a larger mesh, and hardly any time.

version: 2
name: gossipsub-mesh
description: What do gossipsub's mesh degree and IDONTWANT trade in time and bytes?
duration: 18 s
seeds: 5

protocol:
  module: ../examples/protocols/gossipsub.mjs
  options: { FloodPublish: false, validation_delay: 20 ms }

cluster: { nodes: 100 }

network:
  sites: { latency: 25 ms }
  host: { up: 50 Mbit/s, down: 50 Mbit/s }

workload:
  - { key: "block:{seq}", size: 128 KiB, from: random, at: 6 s, every: 3 s }

scorecard: [infos.copies]

expect:
  dissemination.delivered: { min: 100 % }

sweep:
  together:
    - label: mesh degree
      labels: [D = 3, D = 4, D = 6, D = 8, D = 12]
      protocol.options.D: [3, 4, 6, 8, 12]
      protocol.options.D_low: [2, 3, 4, 6, 8]
      protocol.options.D_high: [6, 8, 12, 16, 24]
    - label: IDONTWANT
      labels: ["off", "on"]
      protocol.options.idontwant: [false, true]
  metrics: [dissemination.arrival.mean, bytes.wire]

charts: { height: 1000 } # room for every label
