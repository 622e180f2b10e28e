# The run ends just where the next update is due.
version: 2
cluster: { nodes: 3, overlay: line }
network: { latency: 1 ms }
workload: [{ key: config, every: 10 s, size: 2 KiB }]
baseline: { threshold: 5 % }
