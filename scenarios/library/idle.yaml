# yaml-language-server: $schema=../../schema/scenario.schema.json
# What do the library's nodes send when nothing happens?
#
# 30 nodes of `gossipsim/gossip` in three zones hold no values. Look at "all nodes, steady": nearly all of it is pings
# and the sentinel.

name: library-idle
description: What do the library's nodes send when nothing happens?
duration: 60 s

cluster:
  nodes: 30
  placement: round-robin
  join: { first: 3 }

network:
  sites: { names: [a, b, c], latency: 1 ms, within: 0.25 ms }

protocol: { preset: gossipsim }

workload: []
