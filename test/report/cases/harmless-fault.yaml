name: harmless-fault
duration: 3 min
protocol: { preset: dskit }
cluster: { nodes: 12 }
faults:
  - { at: 40 s, pause: 7, for: 1 ms }
network: { sites: { latency: 1 ms } }
