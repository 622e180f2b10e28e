# The recorded metrics of a scenario, with which later runs are compared. Times in nanoseconds, sizes in bytes; one row per seed.
# Recorded by: npx gossipsim check jump.yaml --update --allow-code
format: gossipsim-baseline/5
scenario: jump
settings: "b9e3bdc7"
inputs:
  gossipsim: "0.6.0"
  settings: { duration: "656c7222", warmup: "773e538f", stop: "0e7c22ea", network: "5fa99c54", host: "44eab019", faults: "6dfb3b7d", measure: "2c02ddc3", cluster: "b54f6526", protocol: "d7b4caf7", workload: "3b3b583c" }
  auto: { warmup: 2000000000, duration: 10000000000, cluster.descriptors: 1 }
means:
  bytes.wire: 68482 # 66.9 KiB
  bytes.total: 36476 # 35.6 KiB
  dissemination.t99.p50: 60266400 # 60.3 ms
  dissemination.delivered: 1 # 100 %
  membership.time: 499018052 # 499 ms
  membership.share: 1 # 100 %
  dissemination.t99.mean: 90255672 # 90.3 ms
  dissemination.t99.p99: 120242400 # 120 ms
  dissemination.late: 0
  catchUp.max: null
  bytes.crossSite: 25586 # 25.0 KiB
  bytes.perNode.max: 28421 # 27.8 KiB
  bytes.wireRate: 8560 # 8.36 KiB/s
  bytes.crossSiteWireRate: 6131 # 5.99 KiB/s
  bytes.wirePerSecondPerNode.mean: 2140 # 2.09 KiB/s
  bytes.wirePerSecondPerNode.max: 5615 # 5.48 KiB/s
  bytes.busiestNode: 1
  warmup.bytes: 3434 # 3.35 KiB
  warmup.wire: 8602 # 8.40 KiB
  warmup.updates: 0
  warmup.recurring: 0
  warmup.needs: 0
  coldStart.bytes: 3434 # 3.35 KiB
  steady.bytesPerSecond: 0
  steady.wirePerSecond: 948 # 948 B/s
  steady.crossSiteWirePerSecond: 632 # 632 B/s
  beforeFaults.crossSiteWirePerSecond: null
  steady.needs: 15000000000 # 15 s
  infos.copies: 1 # 1.00 ×
  detection.connections.max: null
  detection.undetected: 0
  detection.excused: 0
  dissemination.beforeEnd: 1 # 100 %
  dissemination.undecided: 0
  workload.updates: 100
  workload.sources: 2
  workload.overtaken: 0
  workload.share: 0.741473846 # 74.1 %
  workload.kinds: 1
  readable.keys: 62.2763846
  readable.pending: 1.74611538
  readable.growth: 0
  recovery.split: 0
  connected: 1 # 100 %
  running: 4
  overlay.edges: 3
  overlay.diameter: 2
  overlay.cutOff: 2
  bound.time: 50128000 # 50.1 ms
  "dissemination.t99.p50.job:*:*": 60266400 # 60.3 ms
  "dissemination.t99.p99.job:*:*": 120242400 # 120 ms
  "dissemination.t99.mean.job:*:*": 90255672 # 90.3 ms
  "readable.keys.job:*:*": 62.2763846
  "readable.pending.job:*:*": 1.74611538
  "readable.growth.job:*:*": 0
  "workload.updates.job:*:*": 100
  bytes.envelope: 504 # 504 B
  bytes.identity: 3312 # 3.23 KiB
  bytes.infos: 27046 # 26.4 KiB
  bytes.stamps: 5614 # 5.48 KiB
  dissemination.complete: 100
  dissemination.deliveries: 300
  dissemination.incomplete: 0
  dissemination.published: 100
  infos.bytes.job: 27046 # 26.4 KiB
  wire.acknowledgements: 9038 # 8.83 KiB
  wire.compression: 0
  wire.framing: 3528 # 3.45 KiB
  wire.handshake: 0
  wire.headers: 15600 # 15.2 KiB
  wire.heartbeat: 3840 # 3.75 KiB
  wire.protobuf: 36476 # 35.6 KiB
  wire.retransmitted: 0
  wire.tls: 0
columns:
    [seed,        fingerprint, events, bytes.wire, bytes.total, dissemination.t99.p50, dissemination.delivered, membership.time, membership.share, dissemination.t99.mean, dissemination.t99.p99, dissemination.late, catchUp.max, bytes.crossSite, bytes.perNode.max, bytes.wireRate, bytes.crossSiteWireRate, bytes.wirePerSecondPerNode.mean, bytes.wirePerSecondPerNode.max, bytes.busiestNode, warmup.bytes, warmup.wire, warmup.updates, warmup.recurring, warmup.needs, coldStart.bytes, steady.bytesPerSecond, steady.wirePerSecond, steady.crossSiteWirePerSecond, beforeFaults.crossSiteWirePerSecond, steady.needs, infos.copies, detection.connections.max, detection.undetected, detection.excused, dissemination.beforeEnd, dissemination.undecided, workload.updates, workload.sources, workload.overtaken,     workload.share, workload.kinds, readable.keys, readable.pending, readable.growth, recovery.split, connected, running, overlay.edges, overlay.diameter, overlay.cutOff, bound.time, "dissemination.t99.p50.job:*:*", "dissemination.t99.p99.job:*:*", "dissemination.t99.mean.job:*:*", "readable.keys.job:*:*", "readable.pending.job:*:*", "readable.growth.job:*:*", "workload.updates.job:*:*", dissemination.t99.max]
rows:
  - [   1, "6ebdf065d6d38dff",   1564,      68440,       36476,              60268000,                       1,       505392488,                1,               90269000,             120268000,                  0,        null,           25586,             28421,           8555,                  6125.5,                         2138.75,                       5615.125,                 1,         3542,        8736,              0,                0,            0,            3542,                     0,                  948,                           632,                                null,  15000000000,            1,                      null,                    0,                 0,                       1,                       0,              100,                2,                  0, 0.7414738458164273,              1,  62.276347875,      1.746152125,               0,              0,         1,       4,             3,                2,              2,   50128000,                        60268000,                       120268000,                         90269000,            62.276347875,                1.746152125,                         0,                        100,             120380000]
  - [   2, "5107a5928f1938e3",   1562,      68440,       36476,              60264000,                       1,       490926827,                1,               90235680,             120204000,                  0,        null,           25586,             28421,           8555,                  6125.5,                         2138.75,                       5615.125,                 1,         3356,        8446,              0,                0,            0,            3356,                     0,                  948,                           632,                                null,  15000000000,            1,                      null,                    0,                 0,                       1,                       0,              100,                2,                  0, 0.7414738458164273,              1,   62.27643975,       1.74606025,               0,              0,         1,       4,             3,                2,              2,   50128000,                        60264000,                       120204000,                         90235680,             62.27643975,                 1.74606025,                         0,                        100,             120380000]
  - [   3, "8a8ce139ec888b27",   1571,      68648,       36476,              60264000,                       1,       510890915,                1,               90235680,             120204000,                  0,        null,           25586,             28421,           8581,                  6151.5,                         2145.25,                       5615.125,                 1,         3364,        8624,              0,                0,            0,            3364,                     0,                  948,                           632,                                null,  15000000000,            1,                      null,                    0,                 0,                       1,                       0,              100,                2,                  0, 0.7414738458164273,              1,   62.27643975,       1.74606025,               0,              0,         1,       4,             3,                2,              2,   50128000,                        60264000,                       120204000,                         90235680,             62.27643975,                 1.74606025,                         0,                        100,             120380000]
  - [   4, "8274b15f2f946b81",   1564,      68440,       36476,              60268000,                       1,       505123685,                1,               90269000,             120268000,                  0,        null,           25586,             28421,           8555,                  6125.5,                         2138.75,                       5615.125,                 1,         3542,        8736,              0,                0,            0,            3542,                     0,                  948,                           632,                                null,  15000000000,            1,                      null,                    0,                 0,                       1,                       0,              100,                2,                  0, 0.7414738458164273,              1,  62.276347875,      1.746152125,               0,              0,         1,       4,             3,                2,              2,   50128000,                        60268000,                       120268000,                         90269000,            62.276347875,                1.746152125,                         0,                        100,             120380000]
  - [   5, "97c863af0069bbcc",   1564,      68440,       36476,              60268000,                       1,       482756347,                1,               90269000,             120268000,                  0,        null,           25586,             28421,           8555,                  6125.5,                         2138.75,                       5615.125,                 1,         3364,        8468,              0,                0,            0,            3364,                     0,                  948,                           632,                                null,  15000000000,            1,                      null,                    0,                 0,                       1,                       0,              100,                2,                  0, 0.7414738458164273,              1,  62.276347875,      1.746152125,               0,              0,         1,       4,             3,                2,              2,   50128000,                        60268000,                       120268000,                         90269000,            62.276347875,                1.746152125,                         0,                        100,             120380000]
digest: "35a85830"
