name: slow-rounds
protocol: { module: ./push.mjs, options: { interval: 2 s } }
workload: [{ key: k, from: 2, at: 27 s, size: 64 B }]
expect: { dissemination.t100: { max: 1 h } }
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
duration: 30 s
cluster: { nodes: 6, start: { order: ids } }
