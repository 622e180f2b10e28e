# Has two sites, three kinds of key, and an outage.
name: outage
duration: 30 s
cluster: { nodes: 8 }
network: { sites: { names: [a, b], latency: 10 ms, within: 0.5 ms }, transport: { compression: none } }
workload:
  - module: ./app.mjs
faults: [{ at: 6 s, powerOff: 8 }]
baseline: { threshold: 5 % }
