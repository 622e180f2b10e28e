# The recorded metrics of a scenario, with which later runs are compared. Times in nanoseconds, sizes in bytes; one row per seed.
# Recorded by: npx gossipsim check scenarios/gate/rollout.yaml --update
format: gossipsim-baseline/6
scenario: gate-rollout
settings: "c2bea6d7"
inputs:
  gossipsim: "0.9.0"
  settings: { duration: "a17b0096", stop: "0e7c22ea", network: "919a44bb", host: "55519c26", faults: "20755817", measure: "c11d4777", cluster: "b7db778b", protocol: "672a3a6b", workload: "6dfb3b7d", faultTimes: "7b265356" }
  auto: { warmup: 0, duration: 14000000000, cluster.descriptors: 1 }
means:
  bytes.wire: 556337 # 543 KiB
  bytes.total: 374495 # 366 KiB
  dissemination.t99.p50: 140019333 # 140 ms
  dissemination.delivered: 1 # 100 %
  membership.time: 1336139453 # 1.34 s
  membership.share: 1 # 100 %
  dissemination.t90.max: 490814036 # 491 ms
  dissemination.t99.mean: 206215195 # 206 ms
  dissemination.t99.p99: 499158705 # 499 ms
  dissemination.t99.iqm: 152319490 # 152 ms
  dissemination.late: 0
  catchUp.max: 360585333 # 361 ms
  bytes.crossSite: 157566 # 154 KiB
  bytes.perNode.max: 138880 # 136 KiB
  bytes.wireRate: 39738 # 38.8 KiB/s
  bytes.crossSiteWireRate: 14772 # 14.4 KiB/s
  bytes.wirePerSecondPerNode.mean: 2649 # 2.59 KiB/s
  bytes.wirePerSecondPerNode.max: 10387 # 10.1 KiB/s
  bytes.busiestNode: 1
  bytes.wirePerUpdate: null
  bytes.crossSiteWirePerUpdate: null
  bytes.busiestNodeWirePerUpdate: null
  bytes.busiestNodeOfUpdates: null
  bytes.backgroundWireRate: 39738 # 38.8 KiB/s
  steady.backgroundWirePerSecond: null
  workload.perMinute: null
  workload.recurs: null
  warmup.bytes: null
  warmup.wire: null
  warmup.updates: null
  warmup.recurring: null
  warmup.needs: 0
  coldStart.bytes: 78686 # 76.8 KiB
  coldStart.wire: 94805 # 92.6 KiB
  steady.bytesPerSecond: 7248 # 7.08 KiB/s
  steady.wirePerSecond: 10098 # 9.86 KiB/s
  steady.crossSiteWirePerSecond: 3229 # 3.15 KiB/s
  steady.busiestNodeWirePerSecond: 1581 # 1.54 KiB/s
  steady.busiestNode: null
  beforeFaults.crossSiteWirePerSecond: null
  steady.needs: 40000000000 # 40 s
  infos.copies: 1.1128394 # 1.11 ×
  detection.connections.max: 60000000 # 60 ms
  detection.undetected: 0
  detection.excused: 0
  dissemination.beforeEnd: 1 # 100 %
  dissemination.undecided: 0
  workload.updates: 0
  workload.sources: 0
  workload.overtaken: null
  workload.share: null
  workload.kinds: 0
  readable.keys: null
  readable.pending: null
  readable.growth: null
  readable.lost: null
  beforeFaults.updateTime: 136592667 # 137 ms
  beforeFaults.wirePerSecond: null
  fault.closed: 60000000 # 60 ms
  fault.cutOff: 9
  fault.slowestUpdate: 487359333 # 487 ms
  fault.peakWirePerSecond: 91765 # 89.6 KiB/s
  afterFaults.backlog: 6067434 # 6.07 ms
  afterFaults.medianUpdate: 126418667 # 126 ms
  afterFaults.updateTime: 126418667 # 126 ms
  recovery.split: 0
  connected: 1 # 100 %
  overloaded: 0
  running: 15
  overlay.edges: 14
  overlay.diameter: 4
  overlay.cutOff: null
  bound.time: 60128000 # 60.1 ms
  membership.falseDeaths: 0
  detection.dead.max: 0
  fault.noticed: 0
  membership.falseDeathsOfHealthy: 0
  dissemination.deliveries: 1840
  bytes.envelope: 4063 # 3.97 KiB
  bytes.identity: 29359 # 28.7 KiB
  bytes.infos: 280490 # 274 KiB
  bytes.stamps: 60582 # 59.2 KiB
  dissemination.complete: 133
  dissemination.incomplete: 0
  dissemination.published: 133
  infos.bytes.gossip-lifespan: 13416 # 13.1 KiB
  infos.bytes.gossip-member: 164658 # 161 KiB
  infos.bytes.gossip-suspect: 6532 # 6.38 KiB
  infos.bytes.node: 83069 # 81.1 KiB
  infos.bytes.sentinel: 12816 # 12.5 KiB
  wire.acknowledgements: 70703 # 69.0 KiB
  wire.compression: -81350 # -79.4 KiB
  wire.framing: 27078 # 26.4 KiB
  wire.handshake: 45224 # 44.2 KiB
  wire.headers: 118153 # 115 KiB
  wire.heartbeat: 2034 # 1.99 KiB
  wire.protobuf: 374495 # 366 KiB
  wire.retransmitted: 0
  wire.tls: 0
columns:
    [seed,        fingerprint, events, bytes.wire, bytes.total, dissemination.t99.p50, dissemination.delivered, membership.time, membership.share, dissemination.t90.max, dissemination.t99.mean, dissemination.t99.p99, dissemination.t99.iqm, dissemination.late, catchUp.max, bytes.crossSite, bytes.perNode.max,     bytes.wireRate, bytes.crossSiteWireRate, bytes.wirePerSecondPerNode.mean, bytes.wirePerSecondPerNode.max, bytes.busiestNode, bytes.wirePerUpdate, bytes.crossSiteWirePerUpdate, bytes.busiestNodeWirePerUpdate, bytes.busiestNodeOfUpdates, bytes.backgroundWireRate, steady.backgroundWirePerSecond, workload.perMinute, workload.recurs, warmup.bytes, warmup.wire, warmup.updates, warmup.recurring, warmup.needs, coldStart.bytes, coldStart.wire, steady.bytesPerSecond, steady.wirePerSecond, steady.crossSiteWirePerSecond, steady.busiestNodeWirePerSecond, steady.busiestNode, beforeFaults.crossSiteWirePerSecond, steady.needs,       infos.copies, detection.connections.max, detection.undetected, detection.excused, dissemination.beforeEnd, dissemination.undecided, workload.updates, workload.sources, workload.overtaken, workload.share, workload.kinds, readable.keys, readable.pending, readable.growth, readable.lost, beforeFaults.updateTime, beforeFaults.wirePerSecond, fault.closed, fault.cutOff, fault.slowestUpdate, fault.peakWirePerSecond, afterFaults.backlog, afterFaults.medianUpdate, afterFaults.updateTime, recovery.split, connected, overloaded, running, overlay.edges, overlay.diameter, overlay.cutOff, bound.time, membership.falseDeaths, detection.dead.max, fault.noticed, membership.falseDeathsOfHealthy, dissemination.deliveries, dissemination.t99.max]
rows:
  - [   1, "a7fd3319468488ff",  10545,     556142,      372788,             136940000,                       1,      1320106881,                1,             487364000,     206476974.16923076,             487432000,     150941815.0153846,                  0,   360576000,          159041,            143685,  39724.42857142857,      14990.285714285714,              2648.2952380952383,             10784.142857142857,                 1,                null,                         null,                           null,                       null,        39724.42857142857,                           null,               null,            null,         null,        null,           null,             null,            0,           78945,          93688,                  7222,              10092.5,                          3230,              1557.2198527360024,               null,                                null,  40000000000, 1.1134224863793958,                  60000000,                    0,                 0,                       1,                       0,                0,                0,               null,           null,              0,          null,             null,            null,          null,               136684000,                       null,     60000000,            9,           487432000,                   94825,                   0,                126504000,              126504000,              0,         1,          0,      15,            14,                4,           null,   60128000,                      0,                  0,             0,                               0,                     1800,             487432000]
  - [   2, "43f8100b6cfd47dc",  10672,     562732,      383085,             136276000,                       1,      1349380332,                1,             491864164,     196264618.08888888,             493264164,     142596219.1851852,                  0,   360600000,          160096,            143279, 40195.142857142855,      14791.857142857143,                2679.67619047619,             10798.714285714286,                 1,                null,                         null,                           null,                       null,       40195.142857142855,                           null,               null,            null,         null,        null,           null,             null,            0,           80909,          96610,                  7326,                10151,                          3288,              1567.7801034114123,               null,                                null,  40000000000,  1.108593012275732,                  60000000,                    0,                 0,                       1,                       0,                0,                0,               null,           null,              0,          null,             null,            null,          null,               136508000,                       null,     60000000,            9,           487244000,                   96555,                   0,                126504000,              126504000,              0,         1,          0,      15,            14,                4,           null,   60128000,                      0,                  0,             0,                               0,                     1869,             493264164]
  - [   3, "6c2ecd88b193a811",  10674,     562027,      377348,             136940000,                       1,      1338964677,                1,             487364000,              191095937,             487364000,    143726468.62222221,                  0,   360600000,          158994,            132242,  40144.78571428572,      15002.642857142857,              2676.3190476190475,              10089.42857142857,                 1,                null,                         null,                           null,                       null,        40144.78571428572,                           null,               null,            null,         null,        null,           null,             null,            0,           76735,          93207,                7303.5,                10126,                        3259.5,              1598.0060694235144,               null,                                null,  40000000000, 1.1126360624704212,                  60000000,                    0,                 0,                       1,                       0,                0,                0,               null,           null,              0,          null,             null,            null,          null,               136576000,                       null,     60000000,            9,           487364000,                   97209,            36404606,                126376000,              126376000,              0,         1,          0,      15,            14,                4,           null,   60128000,                      0,                  0,             0,                               0,                     1864,             487364000]
  - [   4, "c6948a8a6d0c9e1c",  10808,     571158,      386984,             136700000,                       1,      1347377220,                1,             487392000,     208221715.08695653,             487460000,     149996206.0289855,                  0,   360600000,          164192,            141963,              40797,      15365.785714285714,                          2719.8,              10498.07142857143,                 1,                null,                         null,                           null,                       null,                    40797,                           null,               null,            null,         null,        null,           null,             null,            0,           80415,          96150,                7304.5,                10096,                          3236,               1592.546445897487,               null,                                null,  40000000000, 1.1285444234404536,                  60000000,                    0,                 0,                       1,                       0,                0,                0,               null,           null,              0,          null,             null,            null,          null,               136636000,                       null,     60000000,            9,           487364000,                  103370,                   0,                126376000,              126376000,              0,         1,          0,      15,            14,                4,           null,   60128000,                      0,                  0,             0,                               0,                     1909,             487460000]
  - [   5, "1fe28953cf76f45f",  10526,     553583,      370152,             137140000,                       1,      1332564448,                1,             487424000,     204123808.04545453,             487424000,     150150969.0909091,                  0,   360584000,          153150,            135987, 39541.642857142855,      14330.285714285714,              2636.1095238095236,              10275.92857142857,                 1,                null,                         null,                           null,                       null,       39541.642857142855,                           null,               null,            null,         null,        null,           null,             null,            0,           79153,          95546,                  7234,              10073.5,                          3212,              1587.9329822925465,               null,                                null,  40000000000, 1.1014634146341464,                  60000000,                    0,                 0,                       1,                       0,                0,                0,               null,           null,              0,          null,             null,            null,          null,               136576000,                       null,     60000000,            9,           487312000,                   92199,                   0,                126376000,              126376000,              0,         1,          0,      15,            14,                4,           null,   60128000,                      0,                  0,             0,                               0,                     1825,             487424000]
  - [   6, "06d7001b37fad516",   9997,     532378,      356612,             156120000,                       1,      1328443159,                1,             503476051,       231108119.015625,             552008068,         176505260.375,                  0,   360552000,          149924,            136126,              38027,      14149.785714285714,               2535.133333333333,               9876.92857142857,                 1,                null,                         null,                           null,                       null,                    38027,                           null,               null,            null,         null,        null,           null,             null,            0,           75957,          93626,                7095.5,                10048,                        3149.5,              1582.7462545966644,               null,                                null,  40000000000, 1.1123770067322631,                  60000000,                    0,                 0,                       1,                       0,                0,                0,               null,           null,              0,          null,             null,            null,          null,               136576000,                       null,     60000000,            9,           487440000,                   66430,                   0,                126376000,              126376000,              0,         1,          0,      15,            14,                4,           null,   60128000,                      0,                  0,             0,                               0,                     1770,             552008068]
digest: "14b1b2ba"
