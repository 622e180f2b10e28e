name: three-regions
description: 60 nodes in three regions, 30, 60 and 80 ms apart
duration: 41 s
measure: { from: 20 s, to: 40 s }

cluster:
  nodes: 60
  placement: even
  join: first
  start: { within: 100 ms }
  locality: "region={site}"

network:
  sites:
    values: one-way
    table: |
      from\to,east,west,europe
      east,0.5,30,60
      west,30,0.5,80
      europe,60,80,0.5
  jitter: { kind: lognormal, sigma: 0.1 }
  host: { up: 1 Gbit/s, down: 1 Gbit/s }
  transport: grpc

protocol:
  preset: cockroach-25.4

workload:
  - use: cockroach-25.4
