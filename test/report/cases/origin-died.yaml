name: origin-died
protocol: { preset: cockroach-25.4 }
workload: [{ key: k, from: 2, at: 10 s, size: 64 B }]
faults: [{ crash: 2, at: 10001 ms, restart: 1 s }]
expect: { dissemination.t100: { max: 1 h } }
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
duration: 30 s
cluster: { nodes: 6, start: { order: ids } }
