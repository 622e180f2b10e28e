name: cut-then-crash
protocol: { preset: cockroach-25.4 }
workload: [{ key: k, from: 2, at: 10 s, size: 64 B }]
faults: [{ linkDown: { nodes: 4 }, at: 5 s }, { crash: 4, at: 29 s }]
expect: { dissemination.delivered: { min: 100 % }, dissemination.incomplete: { max: 0 } }
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
duration: 30 s
cluster: { nodes: 6, autoSentinel: false, start: { order: ids } }
