version: 2
description: 1,500 gossipsub nodes in five classes of speed and distance.
duration: 17 s
protocol:
  module: ../../examples/protocols/gossipsub.mjs
  options: { D: 8, D_low: 6, D_high: 12, D_lazy: 6, GossipFactor: 0.05, FloodPublish: false, dials: 7 }
cluster:
  groups:
    - { name: g1, nodes: 300, site: a, host: { up: 40 Mbit/s, down: 40 Mbit/s } }
    - { name: g2, nodes: 300, site: b, host: { up: 80 Mbit/s, down: 80 Mbit/s } }
    - { name: g3, nodes: 300, site: c, host: { up: 120 Mbit/s, down: 120 Mbit/s } }
    - { name: g4, nodes: 300, site: d, host: { up: 160 Mbit/s, down: 160 Mbit/s } }
    - { name: g5, nodes: 300, site: e, host: { up: 200 Mbit/s, down: 200 Mbit/s } }
network:
  sites:
    values: one-way
    unit: ms
    table: |
      ,a,b,c,d,e
      a,90,112,94,76,58
      b,112,72,94,76,58
      c,94,94,54,76,58
      d,76,76,76,40,58
      e,58,58,58,58,40
workload: [{ key: "m:{seq}", size: 1 MB, from: random, at: 7 s }]
