# yaml-language-server: $schema=../../schema/scenario.schema.json
# Do the library's nodes still spread updates, and notice an outage, as quickly and cheaply as they did?
#
# `npm run gate` answers that.

version: 2
name: gate-library
description: Do the library's nodes still spread updates, and notice an outage, as quickly and cheaply as they did?
duration: 30 s
seeds: 20

protocol: { preset: gossipsim }
cluster: { nodes: 5 }
network: { sites: { latency: 5 ms } }

workload:
  - { key: "load:{node}", from: 1-3, every: 2 s, size: 100 B, ttl: 10 s }
  - { key: leader, from: all, at: 5 s, size: 16 B }
  - { key: schema, from: 2, at: 6 s, size: 4 KiB }

faults:
  - { at: 7 s, crash: 4, restart: 1 s }
  - { at: 11 s, powerOff: 5 }

expect: { invariants: hold }
baseline: { threshold: 5 % }
