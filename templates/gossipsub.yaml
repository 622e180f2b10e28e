# yaml-language-server: $schema=../schema/scenario.schema.json
version: 2
name: gossipsub
description: How fast does libp2p's gossipsub spread a message, and for how many bytes?

protocol:
  module: ./gossipsub.mjs             # runs only with --allow-code; its head lists the options
  options: { D: 6, D_low: 4, D_high: 12, validation_delay: 5 ms }

cluster:
  nodes: 100                          # each dials 10 random peers, unless you add an `overlay`

network:
  sites: { latency: 50 ms }
  host: { up: 50 Mbit/s, down: 50 Mbit/s }

workload:                             # with {seq}, no message replaces an earlier one
  - { key: "message:{seq}", size: 10 kB, from: 1, every: 3 s }
                                      # with restarts, add `ttl: 3 s`, or a returning node is owed all old messages

scorecard: [infos.copies]

expect:
  invariants: hold                    # not `converge`: a node that was away never gets what it missed
  delivered: { min: 100 % }
