# yaml-language-server: $schema=../schema/scenario.schema.json
# A gossipsim scenario. It runs as it is; every field that is commented out shows its default or an example.
# Quantities carry their unit: 100 ms, 64 KiB, 1 Gbit/s, 5 %.

version: 2
name: annotated                  # names the folder of the report: lower-case letters, digits and hyphens
description: Which fields does a scenario have? The common ones, each with a comment.

seed: 1                          # the same seed gives the same run, to the byte
# seeds: 20                      # or several runs, with seeds 1 to 20; also a list: [1, 7, 8841]
# duration: 60 s                 # virtual time; by default, enough for the updates, the faults and a steady rate
# warmup: 10 s                   # keys and measuring begin after it; by default, once the cluster has started
# stop: { when: membership, settle: 15 s }   # end earlier: 15 s after every node knows every node and the faults are over

cluster:
  groups:                        # numbered one after the other: west is nodes 1 to 10, east is 11 to 20
    - { name: west, nodes: 10, site: dallas }
    - { name: east, nodes: 10, site: frankfurt }
  # nodes: 20                    # instead of groups: spread evenly over all sites
  join: first                    # whose address a node knows at its start: first | ring | line | { random: 3 } | { nodes: [1, 2] }
  # overlay: ring                # a fixed topology; without it, nodes choose their own peers
  start: { within: 100 ms }      # each node starts at a random moment of this span
  locality: "region={site}"      # the locality in a node's descriptor

network:
  sites: { names: [dallas, frankfurt], latency: 60 ms, within: 0.5 ms }   # one way, between and within sites
  # sites: { latency: 0.5 ms }   # one site
  # sites: { rtt: matrix.csv }   # round trips between sites, measured
  jitter: { kind: lognormal, sigma: 0.1 }   # or none
  host: { up: 1 Gbit/s, down: 1 Gbit/s }    # shared by all connections of a host; or unlimited
  transport: grpc                # what counts as bytes on the wire: grpc | grpc-tls | none, or { kind: grpc, compression: snappy }

# host:
#   processing: { message: 60 us, info: 4 us }   # processor time for each message and each info in it

protocol:
  preset: cockroach-25.4         # or gossipsim, or memberlist-lan; the README says when to choose which
  # maxHops: 5                   # single options override the preset
  # batchDelay: 20 ms            # wait longer for more to send along

workload:
  - { key: "load:{node}", from: all, every: 2 s, jitter: 10 %, size: 64 B, ttl: 30 s }   # every node, repeatedly
  # - { key: settings, from: 1, size: 4 KiB }                                             # one node, once
  # - use: cockroach-25.4        # add what CockroachDB itself publishes

faults: []
  # - { at: 10 s, for: 10 s, partition: [[west], [east]] }
  # - { at: 15 s, crash: { random: 5 % }, restart: 8 s }      # or a node id, a list, { group: east }

expect:                          # if one is violated, the exit code is 1
  membership.time: { max: 5 s }
  # bytes.total: { max: 40 MiB, over: mean }                        # over several seeds: worst (default) | mean | median | p95
  # dissemination.t99: { max: 2 s, keys: "load:*" }                 # for some keys; the worst value of a distribution
  # bytes.perNode.p99: [{ to: 5 s, max: 1 MiB }, { from: 10 s, max: 300 KiB, nodes: west }]   # for a part of the run, and for some nodes

# measure:
#   settle: 5 s                  # settled: no connection was opened, closed or refused for this long
#   bin: auto                    # width of the bars in the charts over time
#   from: 10 s                   # measure only from then on; "to" ends the window

# sweep: { protocol.maxHops: [3, 4, 5], protocol.highWaterStamps: [full, delta] }   # for gossipsim sweep
