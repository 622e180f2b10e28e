name: tune-probes
protocol: { preset: memberlist-lan }
workload: [{ key: "k:{node}", from: all, at: 2 s, every: 2 s, size: 64 B }]
duration: 15 s
tune: { protocol.probeInterval: [1 s, 5 s, 1 h], protocol.pushPullInterval: [30 s, 1 h] }
expect: { dissemination.t100.p50: { max: 2 s } }
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
cluster: { nodes: 6, start: { order: ids } }
