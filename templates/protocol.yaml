# yaml-language-server: $schema=../schema/scenario.schema.json
version: 2
name: protocol
description: How fast does a gossip protocol of your own spread a value, and for how many bytes?

protocol:
  module: ./push.mjs                  # runs only with --allow-code
  options: { interval: 200 ms, fanout: 2 }

cluster:
  nodes: 64

network:
  sites: { latency: 1 ms }
  loss: 1 %

workload:                             # each value becomes an item for the protocol's `publish`
  - { key: config, size: 100 B, from: 1, burst: { count: 3, spacing: 4 s } }

expect:                               # `gossipsim explore FILE --faults --allow-code` looks for bugs
  invariants: converge                # all nodes end with the same `host.state`
  dissemination.t100: { max: 3 s }
