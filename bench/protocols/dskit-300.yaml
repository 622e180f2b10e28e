name: dskit-300
description: 300 ingesters with 512 tokens and a heartbeat every 15 s. Every packet has a TCP connection of its own.
duration: 2 min
protocol: { preset: dskit, compression: false, nameSize: 26 B }
cluster: { nodes: 300, join: { first: 3 }, start: { within: 5 s } }
network: { sites: { latency: 0.5 ms } }
workload:
  - { key: "ingester:{node}", size: 2650 B, from: all, at: 5 s, every: 15 s, phase: random }
