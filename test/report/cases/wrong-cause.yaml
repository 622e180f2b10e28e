name: wrong-cause
protocol: { preset: cockroach-25.4 }
workload: [{ key: "k:{node}", from: all, every: 100 ms, size: 2 KiB }]
network: { sites: { latency: 1 ms }, host: { up: 100 kbit/s } }
expect: { dissemination.incomplete: { max: 0 } }
duration: 30 s
cluster: { nodes: 6, start: { order: ids } }
