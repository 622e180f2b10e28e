name: application
duration: 25 s
seeds: 10
cluster: { nodes: 6, overlay: ring }
network: { sites: { names: [a, b], latency: 5 ms, within: 0.3 ms } }
workload: [{ module: ./application.mjs }]
faults: [{ at: 3 s, crash: 6 }]
baseline: { threshold: 5 % }
