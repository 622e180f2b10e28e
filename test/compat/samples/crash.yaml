# The scenario of the stored files beside it, in the words of the first release. It must never change.
name: crash
description: Three nodes, one of which is lost.
seeds: 2
duration: 3 s
cluster: { nodes: 3 }
network: { sites: { latency: 1 ms } }
workload:
  - { use: cockroach-2.1, storesPerNode: 2, storeSize: 100 B }
faults:
  - { at: 2 s, crash: 3 }
expect:
  bytes.total: { max: 1 MiB }
baseline:
  tolerance: { "bytes.*": 1 % }
