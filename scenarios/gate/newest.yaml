# yaml-language-server: $schema=../../schema/scenario.schema.json
# Does the core still spread updates as quickly and cheaply as it did, with the newest preset?
#
# `npm run gate` answers that. The graph is fixed, so that few seeds decide, and has cycles, so that duplicates arrive.
# Keys are renewed, contested, large or written in bursts; one node restarts, and the sites lose each other.

version: 2
name: gate-newest
description: Does the core still spread updates as quickly and cheaply as it did, with the newest preset?
duration: 24 s
seeds: 20

protocol: { preset: cockroach-25.4 }
cluster: { nodes: 6, overlay: grid }
network: { sites: { names: [east, west], latency: 10 ms, within: 1 ms } }

workload:
  - { key: "load:{node}", from: all, every: 2 s, size: 100 B, ttl: 10 s }
  - { key: leader, from: all, at: 4 s, size: 16 B }
  - { key: schema, from: 2, at: 5 s, size: 4 KiB }
  - { key: "job:{seq}", from: 3, at: 14 s, every: 3 s, burst: { count: 12, spacing: 1 us }, size: 16 B }

faults:
  - { at: 7 s, crash: 6, restart: 1 s }
  - { at: 11 s, for: 1 s, partition: [[east], [west]] }

expect: { invariants: hold }
baseline: { threshold: 5 % }
