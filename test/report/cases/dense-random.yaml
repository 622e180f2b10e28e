name: dense-random
cluster: { nodes: 50, overlay: { kind: random, degree: 40 } }
network: { sites: { latency: 1 ms } }
duration: 30 s
