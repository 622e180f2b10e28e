# Its broadcast queues keep up, but have little to spare.
version: 2
duration: 40 s
seeds: 5
protocol: { preset: memberlist-lan, gossipInterval: 100 ms, retransmitMult: 8 }
cluster: { nodes: 8 }
network: { latency: 1 ms }
workload: [{ key: "e:{node}:{seq}", every: 1 s, size: 200 B }]
baseline: { threshold: 5 % }
