name: clean-leave
duration: 1 min
protocol: { preset: consul-lan }
cluster: { nodes: 5 }
faults:
  - { at: 40 s, stop: 5, drain: 5 s }
expect:
  membership.lost: { max: 0 }
network: { sites: { latency: 1 ms } }
