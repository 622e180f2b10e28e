name: memberlist-256
description: "The programme of the recordings with 256 nodes: a join, 20 broadcasts, idling and a lost node."
duration: 230 s
protocol: { preset: memberlist-lan, joinAt: 2 s, joinWithin: 1 s }
cluster: { nodes: 256, start: { within: 1 s } }
network: { sites: { latency: 0.25 ms } }
workload:
  - { key: broadcast, size: 100 B, from: 10, at: 42 s, burst: { count: 20, spacing: 4 s } }
faults:
  - { at: 214 s, powerOff: 100 }
