name: payload-or-wire
protocol: { preset: memberlist-lan }
workload: [{ key: "k:{node}", from: all, at: 2 s, every: 2 s, size: 64 B }]
duration: 15 s
seeds: 3
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
cluster: { nodes: 6, start: { order: ids } }
