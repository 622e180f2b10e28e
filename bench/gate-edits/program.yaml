name: program
duration: 10 s
seeds: 5
protocol: { program: ./program.mjs }
cluster: { nodes: 8 }
network: { sites: { names: [a, b], latency: 20 ms, within: 0.3 ms } }
workload:
  - { key: "m:{node}:{seq}", from: all, at: 1 s, every: 1 s, phase: random, size: 100 B }
  - { key: config, from: 1, at: 5 s, size: 300 B }
baseline: { threshold: 5 % }
