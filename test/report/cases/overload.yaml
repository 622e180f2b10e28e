name: overload
protocol: { preset: cockroach-25.4 }
cluster: { nodes: 4, overlay: line }
workload: [{ key: "k", from: 1, at: 1 s, every: 100 ms, size: 1 KiB }]
network: { sites: { latency: 1 ms }, host: { up: 20 kbit/s } }
duration: 30 s
expect: { dissemination.delivered: { min: 100 % }, dissemination.incomplete: { max: 0 } }
