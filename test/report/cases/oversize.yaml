name: oversize
protocol: { preset: memberlist-lan }
workload: [{ key: k, from: 2, at: 10 s, size: 2 KiB }]
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
duration: 30 s
cluster: { nodes: 6, start: { order: ids } }
