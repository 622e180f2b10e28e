# The recorded metrics of a scenario, with which later runs are compared. Times in nanoseconds, sizes in bytes; one row per seed.
# Recorded by: npx gossipsim check rare.yaml --update --allow-code
format: gossipsim-baseline/5
scenario: rare
settings: "bfe22e07"
inputs:
  gossipsim: "0.6.0"
  settings: { duration: "580c88d0", warmup: "a7b1e6ca", stop: "0e7c22ea", network: "bd8ad1e2", host: "55519c26", faults: "6dfb3b7d", measure: "a2c36246", cluster: "745fafa9", protocol: "672a3a6b", workload: "367564d2" }
  auto: { warmup: 1000000000, duration: 120000000000, cluster.descriptors: 1 }
means:
  bytes.wire: 76497 # 74.7 KiB
  bytes.total: 25548 # 24.9 KiB
  dissemination.t99.p50: 2192000 # 2.19 ms
  dissemination.delivered: 1 # 100 %
  membership.time: 97653336 # 97.7 ms
  membership.share: 1 # 100 %
  dissemination.t99.mean: 2192000 # 2.19 ms
  dissemination.t99.p99: 2192000 # 2.19 ms
  dissemination.late: 0
  catchUp.max: null
  bytes.crossSite: 0
  bytes.perNode.max: 16483 # 16.1 KiB
  bytes.wireRate: 642.834734 # 643 B/s
  bytes.crossSiteWireRate: 0
  bytes.wirePerSecondPerNode.mean: 214.278245 # 214 B/s
  bytes.wirePerSecondPerNode.max: 362.380952 # 362 B/s
  bytes.busiestNode: 2
  warmup.bytes: 2657 # 2.59 KiB
  warmup.wire: 5207 # 5.08 KiB
  warmup.updates: 0
  warmup.recurring: 0
  warmup.needs: 0
  coldStart.bytes: 2401 # 2.34 KiB
  steady.bytesPerSecond: 207.255556 # 207 B/s
  steady.wirePerSecond: 634.355556 # 634 B/s
  steady.crossSiteWirePerSecond: 0
  beforeFaults.crossSiteWirePerSecond: null
  steady.needs: 0
  infos.copies: 1 # 1.00 ×
  detection.connections.max: null
  detection.undetected: 0
  detection.excused: 0
  dissemination.beforeEnd: 1 # 100 %
  dissemination.undecided: 0
  workload.updates: 4
  workload.sources: 1
  workload.overtaken: 0
  workload.share: 0.115074044 # 11.5 %
  workload.kinds: 1
  readable.keys: 2.48734655
  readable.pending: 0.0000484033613
  readable.growth: 2
  recovery.split: 0
  connected: 1 # 100 %
  running: 3
  overlay.edges: 2
  overlay.diameter: 2
  overlay.cutOff: 1
  bound.time: 2128000 # 2.13 ms
  membership.falseDeaths: 0
  detection.dead.max: null
  membership.falseDeathsOfHealthy: 0
  "dissemination.t99.p50.flag:*": 2192000 # 2.19 ms
  "dissemination.t99.p99.flag:*": 2192000 # 2.19 ms
  "dissemination.t99.mean.flag:*": 2192000 # 2.19 ms
  "readable.keys.flag:*": 2.48734655
  "readable.pending.flag:*": 0.0000484033613
  "readable.growth.flag:*": 2
  "workload.updates.flag:*": 4
  bytes.envelope: 545.333333 # 545 B
  bytes.identity: 3484 # 3.40 KiB
  bytes.infos: 18767 # 18.3 KiB
  bytes.stamps: 2752 # 2.69 KiB
  dissemination.complete: 4
  dissemination.deliveries: 8
  dissemination.incomplete: 0
  dissemination.published: 4
  infos.bytes.flag: 2880 # 2.81 KiB
  infos.bytes.gossip-audit: 2509 # 2.45 KiB
  infos.bytes.gossip-inventory: 1528 # 1.49 KiB
  infos.bytes.sentinel: 11850 # 11.6 KiB
  wire.acknowledgements: 17507 # 17.1 KiB
  wire.compression: -837.333333 # -837 B
  wire.framing: 3817 # 3.73 KiB
  wire.handshake: 0
  wire.headers: 26451 # 25.8 KiB
  wire.heartbeat: 4012 # 3.92 KiB
  wire.protobuf: 25548 # 24.9 KiB
  wire.retransmitted: 0
  wire.tls: 0
columns:
    [seed,        fingerprint, events, bytes.wire, bytes.total, dissemination.t99.p50, dissemination.delivered, membership.time, membership.share, dissemination.t99.mean, dissemination.t99.p99, dissemination.late, catchUp.max, bytes.crossSite, bytes.perNode.max,    bytes.wireRate, bytes.crossSiteWireRate, bytes.wirePerSecondPerNode.mean, bytes.wirePerSecondPerNode.max, bytes.busiestNode, warmup.bytes, warmup.wire, warmup.updates, warmup.recurring, warmup.needs, coldStart.bytes, steady.bytesPerSecond, steady.wirePerSecond, steady.crossSiteWirePerSecond, beforeFaults.crossSiteWirePerSecond, steady.needs, infos.copies, detection.connections.max, detection.undetected, detection.excused, dissemination.beforeEnd, dissemination.undecided, workload.updates, workload.sources, workload.overtaken,      workload.share, workload.kinds,     readable.keys,       readable.pending, readable.growth, recovery.split, connected, running, overlay.edges, overlay.diameter, overlay.cutOff, bound.time, membership.falseDeaths, detection.dead.max, membership.falseDeathsOfHealthy, "dissemination.t99.p50.flag:*", "dissemination.t99.p99.flag:*", "dissemination.t99.mean.flag:*", "readable.keys.flag:*", "readable.pending.flag:*", "readable.growth.flag:*", "workload.updates.flag:*", dissemination.t99.max]
rows:
  - [   1, "ea27ad7a8277d4d5",   1748,      65284,       20644,               2192000,                       1,       106472488,                1,                2192000,               2192000,                  0,        null,               0,             11987, 548.6050420168067,                       0,              182.86834733893556,              289.4453781512605,                 2,         2500,        4847,              0,                0,            0,            2500,    161.63333333333333,    532.8833333333333,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,                       0,                4,                1,                  0, 0.13950784731641155,              1, 2.487346554621849, 0.00004840336134453781,               2,              0,         1,       3,             2,                2,              1,    2128000,                      0,               null,                               0,                        2192000,                        2192000,                         2192000,      2.487346554621849,    0.00004840336134453781,                        2,                         4,               2192000]
  - [   2, "0f248232369e76c1",   2109,      82317,       28000,               2192000,                       1,       109776939,                1,                2192000,               2192000,                  0,        null,               0,             18731, 691.7394957983194,                       0,              230.57983193277312,              398.8487394957983,                 2,         2735,        5383,              0,                0,            0,            2351,    230.06666666666666,    686.4333333333333,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,                       0,                4,                1,                  0, 0.10285714285714286,              1, 2.487346554621849, 0.00004840336134453781,               2,              0,         1,       3,             2,                2,              1,    2128000,                      0,               null,                               0,                        2192000,                        2192000,                         2192000,      2.487346554621849,    0.00004840336134453781,                        2,                         4,               2192000]
  - [   3, "8944594788f0c2fd",   2101,      81891,       28000,               2192000,                       1,        76710580,                1,                2192000,               2192000,                  0,        null,               0,             18731, 688.1596638655462,                       0,              229.38655462184875,              398.8487394957983,                 2,         2735,        5392,              0,                0,            0,            2351,    230.06666666666666,               683.75,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,                       0,                4,                1,                  0, 0.10285714285714286,              1, 2.487346554621849, 0.00004840336134453781,               2,              0,         1,       3,             2,                2,              1,    2128000,                      0,               null,                               0,                        2192000,                        2192000,                         2192000,      2.487346554621849,    0.00004840336134453781,                        2,                         4,               2192000]
digest: "9e16c7db"
