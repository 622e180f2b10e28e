name: unnoticed-outage
protocol: { preset: memberlist-lan }
workload: []
duration: 40 s
faults: [{ stop: 4, drain: 1 s, at: 5 s }, { powerOff: 3, at: 10 s, restart: 15 s }]
expect: { detection.dead: { max: 3 s } }
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
cluster: { nodes: 6, start: { order: ids } }
