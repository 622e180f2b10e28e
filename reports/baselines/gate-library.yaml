# The recorded metrics of a scenario, with which later runs are compared. Times in nanoseconds, sizes in bytes; one row per seed.
# Recorded by: npx gossipsim check scenarios/gate/library.yaml --update
format: gossipsim-baseline/5
scenario: gate-library
settings: "78961362"
inputs:
  gossipsim: "0.6.0"
  settings: { duration: "97b205e8", warmup: "17b570b9", stop: "0e7c22ea", network: "da2608a9", host: "55519c26", faults: "d57190e5", measure: "7b960399", cluster: "fc5dd1bd", protocol: "574e0a56", workload: "1ce9f0e9" }
  auto: { warmup: 4000000000, duration: 30000000000, cluster.descriptors: 1 }
means:
  bytes.wire: 109455 # 107 KiB
  bytes.total: 67578 # 66.0 KiB
  dissemination.t99.p50: 10388000 # 10.4 ms
  dissemination.delivered: 1 # 100 %
  membership.time: 1099410183 # 1.10 s
  membership.share: 1 # 100 %
  dissemination.t99.mean: 9451200 # 9.45 ms
  dissemination.t99.p99: 15816000 # 15.8 ms
  dissemination.late: 0
  catchUp.max: 30368000 # 30.4 ms
  bytes.crossSite: 0
  bytes.perNode.max: 50836 # 49.6 KiB
  bytes.wireRate: 4210 # 4.11 KiB/s
  bytes.crossSiteWireRate: 0
  bytes.wirePerSecondPerNode.mean: 841.959615 # 842 B/s
  bytes.wirePerSecondPerNode.max: 2705 # 2.64 KiB/s
  bytes.busiestNode: 1
  warmup.bytes: 7511 # 7.33 KiB
  warmup.wire: 13421 # 13.1 KiB
  warmup.updates: 0
  warmup.recurring: 0
  warmup.needs: 0
  coldStart.bytes: 6751 # 6.59 KiB
  steady.bytesPerSecond: 1338 # 1.31 KiB/s
  steady.wirePerSecond: 2700 # 2.64 KiB/s
  steady.crossSiteWirePerSecond: 0
  beforeFaults.crossSiteWirePerSecond: 0
  steady.needs: 45000000000 # 45 s
  infos.copies: 1.0282696 # 1.03 ×
  detection.connections.max: 4318747010 # 4.32 s
  detection.undetected: 1
  detection.excused: 1
  dissemination.beforeEnd: 1 # 100 %
  workload.updates: 45
  workload.sources: 9
  workload.overtaken: 0.0858113665 # 8.58 %
  workload.share: 0.640655015 # 64.1 %
  workload.kinds: 3
  readable.keys: 4.80678547
  readable.pending: 0.193214529
  readable.growth: 0
  recovery.split: 0
  connected: 1 # 100 %
  running: 4
  overlay.edges: 3
  overlay.diameter: 2
  overlay.cutOff: null
  bound.time: 5128000 # 5.13 ms
  membership.falseDeaths: 0
  detection.dead.max: 9325253010 # 9.33 s
  membership.falseDeathsOfHealthy: 0
  dissemination.t99.p50.leader: 15720000 # 15.7 ms
  dissemination.t99.p99.leader: 15816000 # 15.8 ms
  dissemination.t99.mean.leader: 11667200 # 11.7 ms
  "dissemination.t99.p50.load:*": 10380000 # 10.4 ms
  "dissemination.t99.p99.load:*": 11069000 # 11.1 ms
  "dissemination.t99.mean.load:*": 9141641 # 9.14 ms
  dissemination.t99.p50.schema: 10444000 # 10.4 ms
  dissemination.t99.p99.schema: 10444000 # 10.4 ms
  dissemination.t99.mean.schema: 10444000 # 10.4 ms
  readable.keys.leader: 0.999723927
  readable.pending.leader: 0.000276072727
  readable.growth.leader: 0
  workload.updates.leader: 5
  "readable.keys.load:*": 2.85312187
  "readable.pending.load:*": 0.146878129
  "readable.growth.load:*": 0
  "workload.updates.load:*": 39
  readable.keys.schema: 0.953939673
  readable.pending.schema: 0.0460603273
  readable.growth.schema: 0
  workload.updates.schema: 1
  bytes.envelope: 657.5 # 658 B
  bytes.identity: 4119 # 4.02 KiB
  bytes.infos: 56513 # 55.2 KiB
  bytes.stamps: 6288 # 6.14 KiB
  dissemination.complete: 45
  dissemination.deliveries: 151.5
  dissemination.incomplete: 0
  dissemination.published: 45
  infos.bytes.gossip-audit: 1232 # 1.20 KiB
  infos.bytes.gossip-inventory: 4441 # 4.34 KiB
  infos.bytes.gossip-lifespan: 588.5 # 589 B
  infos.bytes.gossip-member: 1102 # 1.08 KiB
  infos.bytes.gossip-suspect: 195 # 195 B
  infos.bytes.leader: 880 # 880 B
  infos.bytes.load: 21607 # 21.1 KiB
  infos.bytes.node: 1387 # 1.35 KiB
  infos.bytes.schema: 20796 # 20.3 KiB
  infos.bytes.sentinel: 4285 # 4.18 KiB
  wire.acknowledgements: 15483 # 15.1 KiB
  wire.compression: -2910 # -2.84 KiB
  wire.framing: 4489 # 4.38 KiB
  wire.handshake: 976 # 976 B
  wire.headers: 21574 # 21.1 KiB
  wire.heartbeat: 1381 # 1.35 KiB
  wire.protobuf: 66311 # 64.8 KiB
  wire.retransmitted: 2151 # 2.10 KiB
  wire.tls: 0
columns:
    [seed,        fingerprint, events, bytes.wire, bytes.total, dissemination.t99.p50, dissemination.delivered, membership.time, membership.share, dissemination.t99.mean, dissemination.t99.p99, dissemination.late, catchUp.max, bytes.crossSite, bytes.perNode.max,     bytes.wireRate, bytes.crossSiteWireRate, bytes.wirePerSecondPerNode.mean, bytes.wirePerSecondPerNode.max, bytes.busiestNode, warmup.bytes, warmup.wire, warmup.updates, warmup.recurring, warmup.needs, coldStart.bytes, steady.bytesPerSecond, steady.wirePerSecond, steady.crossSiteWirePerSecond, beforeFaults.crossSiteWirePerSecond, steady.needs,       infos.copies, detection.connections.max, detection.undetected, detection.excused, dissemination.beforeEnd, workload.updates, workload.sources,  workload.overtaken,     workload.share, workload.kinds,     readable.keys,    readable.pending, readable.growth, recovery.split, connected, running, overlay.edges, overlay.diameter, overlay.cutOff, bound.time, membership.falseDeaths, detection.dead.max, membership.falseDeathsOfHealthy, dissemination.t99.p50.leader, dissemination.t99.p99.leader, dissemination.t99.mean.leader, "dissemination.t99.p50.load:*", "dissemination.t99.p99.load:*", "dissemination.t99.mean.load:*", dissemination.t99.p50.schema, dissemination.t99.p99.schema, dissemination.t99.mean.schema, readable.keys.leader, readable.pending.leader, readable.growth.leader, workload.updates.leader, "readable.keys.load:*", "readable.pending.load:*", "readable.growth.load:*", "workload.updates.load:*", readable.keys.schema, readable.pending.schema, readable.growth.schema, workload.updates.schema, dissemination.t99.max]
rows:
  - [   1, "7e216bacd25a7e20",   2039,     109015,       66927,              10380000,                       1,      1059438602,                1,      9062311.111111112,              15816000,                  0,    30368000,               0,             50268,  4192.884615384615,                       0,               838.5769230769231,              2685.923076923077,                 1,         7518,       13177,              0,                0,            0,            6758,    1324.3333333333333,              2685.25,                             0,                                   0,  45000000000, 1.0283687943262412,                4023682602,                    1,                 1,                       1,               45,                9, 0.08609271523178808, 0.6440450042583711,              3, 4.802201848909092,  0.1977981510909091,               0,              0,         1,       4,             3,                2,           null,    5128000,                      0,         9028938602,                               0,                     15688000,                     15816000,                      11651200,                       10380000,                       10444000,               8694974.358974358,                     10444000,                     10444000,                      10444000,   0.9997239272727273,  0.00027607272727272727,                      0,                       5,      2.848538248909091,        0.1514617510909091,                        0,                        39,   0.9539396727272728,     0.04606032727272727,                      0,                       1,              15816000]
  - [   2, "fac3c7c6b7643c7b",   2056,     109377,       67356,              10380000,                       1,      1125282792,                1,      9065155.555555556,              15816000,                  0,    30368000,               0,             50613,  4206.807692307692,                       0,               841.3615384615384,              2704.076923076923,                 1,         7498,       13688,              0,                0,            0,            6738,               1321.25,              2678.25,                             0,                                   0,  45000000000,  1.027972027972028,                4089610792,                    1,                 1,                       1,               45,                9, 0.08496732026143791, 0.6447532513807234,              3, 4.830243103318182, 0.16975689668181818,               0,              0,         1,       4,             3,                2,           null,    5128000,                      0,         9094866792,                               0,                     15688000,                     15816000,                      11651200,                       10380000,                       10444000,                8698256.41025641,                     10444000,                     10444000,                      10444000,   0.9997239272727273,  0.00027607272727272727,                      0,                       5,      2.876579503318182,       0.12342049668181818,                        0,                        39,   0.9539396727272728,     0.04606032727272727,                      0,                       1,              15816000]
  - [   3, "8ecf083909cca053",   2056,     109377,       67265,              10380000,                       1,      1097245622,                1,     10493955.555555556,              15816000,                  0,    30368000,               0,             50774,  4206.807692307692,                       0,               841.3615384615384,              2700.153846153846,                 1,         7518,       13431,              0,                0,            0,            6758,               1315.75,   2667.1666666666665,                             0,                                   0,  45000000000,  1.027972027972028,                4066405622,                    1,                 1,                       1,               45,                9, 0.08496732026143791, 0.6455065784583365,              3, 4.789865758863637, 0.21013424113636364,               0,              0,         1,       4,             3,                2,           null,    5128000,                      0,         9076661622,                               0,                     15752000,                     15816000,                      11676800,                       10380000,                       10444000,              10343589.743589744,                     10444000,                     10444000,                      10444000,   0.9997239272727273,  0.00027607272727272727,                      0,                       5,     2.8362021588636366,       0.16379784113636364,                        0,                        39,   0.9539396727272728,     0.04606032727272727,                      0,                       1,              15816000]
  - [   4, "2cc2e4a9d4b39186",   2029,     108427,       67092,              10380000,                       1,      1130251685,                1,      9065155.555555556,              15816000,                  0,    30368000,               0,             50503, 4170.2692307692305,                       0,                834.053846153846,             2687.8076923076924,                 1,         7524,       13221,              0,                0,            0,            6764,    1318.0833333333333,   2653.4166666666665,                             0,                                   0,  45000000000, 1.0283687943262412,                4082165055,                    1,                 1,                       1,               45,                9, 0.08609271523178808, 0.6448756930781613,              3, 4.807062257454546, 0.19293774254545454,               0,              0,         1,       4,             3,                2,           null,    5128000,                      0,         9087421055,                               0,                     15688000,                     15816000,                      11664000,                       10380000,                       10444000,               8696615.384615384,                     10444000,                     10444000,                      10444000,   0.9997239272727273,  0.00027607272727272727,                      0,                       5,     2.8533986574545454,       0.14660134254545454,                        0,                        39,   0.9539396727272728,     0.04606032727272727,                      0,                       1,              15816000]
  - [   5, "d2fe6efbe1a86916",   2037,     107970,       66911,              10380000,                       1,      1112768347,                1,      9065155.555555556,              15816000,                  0,    30368000,               0,             50476,  4152.692307692308,                       0,               830.5384615384615,                           2691,                 1,         7472,       13892,              0,                0,            0,            6712,    1314.5833333333333,              2652.75,                             0,                                   0,  45000000000, 1.0283687943262412,                4075319893,                    1,                 1,                       1,               45,                9, 0.08609271523178808, 0.6440794488200744,              3, 4.804797401454546, 0.19520259854545455,               0,              0,         1,       4,             3,                2,           null,    5128000,                      0,         9085575893,                               0,                     15752000,                     15816000,                      11676800,                       10380000,                       10444000,               8694974.358974358,                     10444000,                     10444000,                      10444000,   0.9997239272727273,  0.00027607272727272727,                      0,                       5,     2.8511338014545453,       0.14886619854545455,                        0,                        39,   0.9539396727272728,     0.04606032727272727,                      0,                       1,              15816000]
  - [   6, "c1209bac654b021e",   2149,     114461,       70338,              10444000,                       1,      1104608868,                1,     10511022.222222222,              15816000,                  0,    30368000,               0,             52619,  4402.346153846154,                       0,               880.4692307692309,             2801.0384615384614,                 1,         7518,       13426,              0,                0,            0,            6758,    1461.5833333333333,   2905.4166666666665,                             0,                                   0,  45000000000, 1.0283687943262412,                4050677776,                    1,                 1,                       1,               45,                9, 0.08609271523178808, 0.6128124200290028,              3, 4.780534346227273, 0.21946565377272728,               0,              0,         1,       4,             3,                2,           null,    5128000,                      0,         9055933776,                               0,                     15816000,                     15816000,                      11689600,                       10380000,                       15444000,              10361641.025641026,                     10444000,                     10444000,                      10444000,   0.9997239272727273,  0.00027607272727272727,                      0,                       5,      2.826870746227273,       0.17312925377272728,                        0,                        39,   0.9539396727272728,     0.04606032727272727,                      0,                       1,              15816000]
  - [   7, "12a8107a3f691107",   2038,     108519,       67386,              10380000,                       1,      1111130637,                1,      9066577.777777778,              15816000,                  0,    30368000,               0,             50727,  4173.807692307692,                       0,               834.7615384615383,              2686.076923076923,                 1,         7518,       13398,              0,                0,            0,            6758,    1326.6666666666667,   2685.9166666666665,                             0,                                   0,  45000000000, 1.0283687943262412,                5092986417,                    1,                 1,                       1,               45,                9, 0.08609271523178808, 0.6444068500875553,              3, 4.845085678181818, 0.15491432181818182,               0,              0,         1,       4,             3,                2,           null,    5128000,                      0,        10098242417,                               0,                     15688000,                     15816000,                      11664000,                       10380000,                       10444000,                8698256.41025641,                     10444000,                     10444000,                      10444000,   0.9997239272727273,  0.00027607272727272727,                      0,                       5,     2.8914220781818183,       0.10857792181818182,                        0,                        39,   0.9539396727272728,     0.04606032727272727,                      0,                       1,              15816000]
  - [   8, "fefd82051f32e295",   2032,     108492,       67349,              10380000,                       1,      1054554907,                1,      9280266.666666666,              15816000,                  0,    30368000,               0,             50704, 4172.7692307692305,                       0,                834.553846153846,             2687.6923076923076,                 1,         7518,       13134,              0,                0,            0,            6758,    1323.5833333333333,   2669.9166666666665,                             0,                                   0,  45000000000, 1.0283687943262412,                5069127919,                    1,                 1,                       1,               45,                9, 0.08609271523178808, 0.6447608724702668,              3, 4.794493370500001,        0.2055066295,               0,              0,         1,       4,             3,                2,           null,    5128000,                      0,        10074383919,                               0,                     15688000,                     15816000,                      11664000,                       10380000,                       10444000,               8944820.512820512,                     10444000,                     10444000,                      10444000,   0.9997239272727273,  0.00027607272727272727,                      0,                       5,           2.8408297705,              0.1591702295,                        0,                        39,   0.9539396727272728,     0.04606032727272727,                      0,                       1,              15816000]
digest: "e2978ca0"
