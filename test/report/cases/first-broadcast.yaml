name: first-broadcast
protocol: { preset: memberlist-lan }
workload: [{ key: k, from: 1, size: 64 B }]
expect: { dissemination.t100: { max: 1 h } }
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
duration: 30 s
cluster: { nodes: 6, start: { order: ids } }
