name: closed-pipe
duration: 3 s
expect: { bytes.total: { max: 1 B } }
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
cluster: { nodes: 6, start: { order: ids } }
