# 200 nodes of the registry in three regions. Five crash, and restart.
name: service-registry
duration: 16 s
cluster:
  nodes: 200
  join: { first: 3 }
network:
  sites: { names: [eu, us, ap], latency: 40 ms, within: 0.5 ms }
workload:
  - module: ./registry.mjs
    options: { service: "api-{site}", url: "http://node{node}.example:8080" }
faults:
  - { at: 10 s, crash: [20, 60, 100, 140, 180], restart: 2 s }
expect:
  dissemination.t99: { keys: "service:*", max: 2 s }
  bytes.infos: { keys: "service:*", max: 10 MiB }
  bytes.perSecond.p99: { from: 4 s, to: 10 s, max: 100 KiB/s } # idle, between the start-up and the crashes
