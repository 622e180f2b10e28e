# Has a node that catches up, a lossy tail, and a fault so late that the rate is not steady.
name: restart
duration: 30 s
protocol: { preset: gossipsim }
cluster: { nodes: 4 }
network: { sites: { latency: 5 ms }, loss: 0.5 % }
workload: [{ key: "table:{node}", from: all, at: 2 s, every: 5 s, phase: random, size: 2 KiB, ttl: 15 s }]
faults:
  - { at: 8 s, crash: 3, restart: 2 s }
  - { at: 20 s, pause: 4, for: 3 s }
baseline: { threshold: 5 % }
