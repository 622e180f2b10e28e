name: udp-over-capacity
protocol: { module: ./push.mjs }
workload: [{ key: "k:{node}", from: all, every: 1 s, size: 1 KiB }]
network: { sites: { latency: 1 ms }, host: { up: 20 kbit/s } }
duration: 120 s
cluster: { nodes: 6, start: { order: ids } }
