name: memberlist-2000
description: 2,000 nodes join within a second, and the minute after it, in which all their gossip packets are full.
duration: 61 s
protocol: { preset: memberlist-lan, joinAt: 0.1 s, joinWithin: 0.9 s }
cluster: { nodes: 2000 }
network: { sites: { latency: 0.25 ms } }
