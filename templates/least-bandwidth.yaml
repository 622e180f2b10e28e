# yaml-language-server: $schema=../schema/scenario.schema.json
# What is the least bandwidth at which 99.9 % of memberlist's broadcasts reach all of 100 nodes in three zones within 2 s?
#
# `gossipsim tune` answers in a few minutes, with a --set line and the lines for memberlist's Config. After an interruption the same command resumes.
# It names only settings that it can show to be enough; those that are too near the limit for that are "undecided", and need a larger --confirm.
# The answer holds for this workload and this loss: put in your own. With the preset dskit or consul-lan you get the lines for Mimir, Loki or Consul.

name: least-bandwidth            # names the folder of the report, with -tune after it
description: What is the least bandwidth at which 99.9 % of memberlist's broadcasts reach all of 100 nodes in three zones within 2 s?
seeds: 5                         # of the search: 1,000 broadcasts
duration: 18 s                   # the last broadcast that counts has 3 s

protocol:
  preset: memberlist-lan
  compression: false             # random values do not compress, and the runs are faster

cluster:
  groups:
    - { name: a, nodes: 34, site: zone-a }
    - { name: b, nodes: 33, site: zone-b }
    - { name: c, nodes: 33, site: zone-c }
  start: { within: 500 ms, order: ids }   # node 1, which all join, is up first

network:
  sites: { names: [zone-a, zone-b, zone-c], latency: 1 ms, within: 0.2 ms }   # one way
  loss: 1 %

workload:                        # 20 broadcasts a second
  - { key: "update:{node}", size: 64 B, from: all, at: 5 s, every: 5 s, phase: random }

measure: { from: 5 s, to: 15 s }   # once the nodes have joined: 200 broadcasts a run

expect:
  dissemination.t100: { max: 2 s, share: 99.9 %, over: mean }   # mean: of all seeds' broadcasts together

tune:
  minimize: bytes.wirePerSecond.mean   # of the whole cluster, with headers
  runs: 350
  confirm: 34                    # 6,800 new broadcasts show 99.9 % with 99 % confidence if at most one is late
  # protocol.gossipInterval: { from: 100 ms, to: 1 s, scale: log }   # name fields to vary only those, over your own values
  # protocol.retransmitMult: auto                                    # the protocol's values
