# The recorded metrics of a scenario, with which later runs are compared. Times in nanoseconds, sizes in bytes; one row per seed.
# Recorded by: npx gossipsim check scenarios/gate/joining.yaml --update
format: gossipsim-baseline/5
scenario: gate-joining
settings: "4062383d"
inputs:
  gossipsim: "0.6.0"
  settings: { duration: "b94f1f04", warmup: "17b570b9", stop: "0e7c22ea", network: "e306fa87", host: "44eab019", faults: "6dfb3b7d", measure: "7b960399", cluster: "2b140cae", protocol: "d7b4caf7", workload: "ac9f1411" }
  auto: { warmup: 4000000000, duration: 70000000000, cluster.descriptors: 1 }
means:
  bytes.wire: 419039 # 409 KiB
  bytes.total: 105760 # 103 KiB
  warmup.bytes: 25415 # 24.8 KiB
  dissemination.arrival.mean: 25617493 # 25.6 ms
  dissemination.delivered: 1 # 100 %
  dissemination.t99.p50: 36918031 # 36.9 ms
  membership.time: 1089423138 # 1.09 s
  membership.share: 1 # 100 %
  dissemination.t99.mean: 37427887 # 37.4 ms
  dissemination.t99.p99: 44790000 # 44.8 ms
  dissemination.late: 0
  catchUp.max: null
  bytes.crossSite: 0
  bytes.perNode.max: 37729 # 36.8 KiB
  bytes.wireRate: 6349 # 6.20 KiB/s
  bytes.crossSiteWireRate: 0
  bytes.wirePerSecondPerNode.mean: 793.633996 # 794 B/s
  bytes.wirePerSecondPerNode.max: 1727 # 1.69 KiB/s
  bytes.busiestNode: 1
  warmup.wire: 51987 # 50.8 KiB
  warmup.updates: 0
  warmup.recurring: 0
  warmup.needs: 0
  coldStart.bytes: 23729 # 23.2 KiB
  steady.bytesPerSecond: 1604 # 1.57 KiB/s
  steady.wirePerSecond: 6352 # 6.20 KiB/s
  steady.crossSiteWirePerSecond: 0
  beforeFaults.crossSiteWirePerSecond: null
  steady.needs: 0
  infos.copies: 1 # 1.00 ×
  detection.connections.max: null
  detection.undetected: 0
  detection.excused: 0
  dissemination.beforeEnd: 1 # 100 %
  workload.updates: 52.75
  workload.sources: 8
  workload.overtaken: 0
  workload.share: 0.558568631 # 55.9 %
  workload.kinds: 1
  readable.keys: 7.38426916
  readable.pending: 0.61573084
  readable.growth: 0
  recovery.split: 0
  connected: 1 # 100 %
  running: 8
  overlay.edges: 7
  overlay.diameter: 4
  overlay.cutOff: null
  bound.time: 1128000 # 1.13 ms
  "dissemination.t99.p50.load:*": 36918031 # 36.9 ms
  "dissemination.t99.p99.load:*": 44790000 # 44.8 ms
  "dissemination.t99.mean.load:*": 37427887 # 37.4 ms
  "readable.keys.load:*": 7.38426916
  "readable.pending.load:*": 0.61573084
  "readable.growth.load:*": 0
  "workload.updates.load:*": 52.75
  bytes.envelope: 1489 # 1.45 KiB
  bytes.identity: 7074 # 6.91 KiB
  bytes.infos: 82266 # 80.3 KiB
  bytes.stamps: 14931 # 14.6 KiB
  dissemination.complete: 52.75
  dissemination.deliveries: 369.25
  dissemination.incomplete: 0
  dissemination.published: 52.75
  infos.bytes.load: 59078 # 57.7 KiB
  infos.bytes.sentinel: 23188 # 22.6 KiB
  wire.acknowledgements: 72484 # 70.8 KiB
  wire.compression: 0
  wire.framing: 10422 # 10.2 KiB
  wire.handshake: 0
  wire.headers: 114214 # 112 KiB
  wire.heartbeat: 116160 # 113 KiB
  wire.protobuf: 105760 # 103 KiB
  wire.retransmitted: 0
  wire.tls: 0
columns:
    [seed,        fingerprint, events, bytes.wire, bytes.total, warmup.bytes, dissemination.arrival.mean, dissemination.delivered, dissemination.t99.p50, membership.time, membership.share, dissemination.t99.mean, dissemination.t99.p99, dissemination.late, catchUp.max, bytes.crossSite, bytes.perNode.max,    bytes.wireRate, bytes.crossSiteWireRate, bytes.wirePerSecondPerNode.mean, bytes.wirePerSecondPerNode.max, bytes.busiestNode, warmup.wire, warmup.updates, warmup.recurring, warmup.needs, coldStart.bytes, steady.bytesPerSecond, steady.wirePerSecond, steady.crossSiteWirePerSecond, beforeFaults.crossSiteWirePerSecond, steady.needs, infos.copies, detection.connections.max, detection.undetected, detection.excused, dissemination.beforeEnd, workload.updates, workload.sources, workload.overtaken,     workload.share, workload.kinds,      readable.keys,   readable.pending, readable.growth, recovery.split, connected, running, overlay.edges, overlay.diameter, overlay.cutOff, bound.time, "dissemination.t99.p50.load:*", "dissemination.t99.p99.load:*", "dissemination.t99.mean.load:*", "readable.keys.load:*", "readable.pending.load:*", "readable.growth.load:*", "workload.updates.load:*", dissemination.t99.max]
rows:
  - [   1, "5c0267fcfe81a5eb",   8066,     420427,      106137,        26073,          26674102.42587601,                       1,              33636000,      1070044352,                1,      37590037.73584906,              44760000,                  0,        null,               0,             34147, 6370.106060606061,                       0,               796.2632575757576,              1732.378787878788,                 1,       52850,              0,                0,            0,           24711,                1605.6,    6365.666666666667,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               53,                8,                  0, 0.5592300517255999,              1, 7.3945279805757576, 0.6054720194242424,               0,              0,         1,       8,             7,                4,           null,    1128000,                       33636000,                       44760000,               37590037.73584906,     7.3945279805757576,        0.6054720194242424,                        0,                        53,              44760000]
  - [   2, "ca20236213a1cbda",   7956,     415571,      103415,        24729,          26625365.62464986,                       1,              36028252,      1110214827,                1,      37624558.90196078,              44760000,                  0,        null,               0,             33222, 6296.530303030303,                       0,               787.0662878787878,             1712.3636363636363,                 1,       50255,              0,                0,            0,           23359,                1604.9,    6358.033333333334,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               51,                8,                  0, 0.5523860175022965,              1, 7.2784427673181815, 0.7215572326818182,               0,              0,         1,       8,             7,                4,           null,    1128000,                       36028252,                       44760000,               37624558.90196078,     7.2784427673181815,        0.7215572326818182,                        0,                        51,              44760000]
  - [   3, "c737c0b4c0980ad5",   7933,     416875,      105889,        25083,           24527511.4393531,                       1,              33700000,      1091529622,                1,      36252762.11320755,              44824000,                  0,        null,               0,             34035, 6316.287878787879,                       0,               789.5359848484848,             1716.6818181818182,                 1,       50993,              0,                0,            0,           23721,    1601.9333333333334,               6314.8,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               53,                8,                  0,  0.560577585962659,              1,  7.357259542454545, 0.6427404575454545,               0,              0,         1,       8,             7,                4,           null,    1128000,                       33700000,                       44824000,               36252762.11320755,      7.357259542454545,        0.6427404575454545,                        0,                        53,              44824000]
  - [   4, "8c251d9fea0cafa8",   8140,     425439,      109167,        25423,         26746882.545454547,                       1,              39807270,      1124479685,                1,      37877573.45454545,              44760000,                  0,        null,               0,             34774, 6446.045454545455,                       0,               805.7556818181819,              1747.878787878788,                 1,       51417,              0,                0,            0,           24061,    1604.6666666666667,    6364.733333333334,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               55,                8,                  0, 0.5643188875759158,              1,  7.489502422136364, 0.5104975778636364,               0,              0,         1,       8,             7,                4,           null,    1128000,                       39807270,                       44760000,               37877573.45454545,      7.489502422136364,        0.5104975778636364,                        0,                        55,              44760000]
  - [   5, "05a9195f99e47a2a",   8010,     418102,      104704,        24916,         23507037.769230768,                       1,              33700000,      1100355893,                1,     36125191.615384616,              44824000,                  0,        null,               0,             44839, 6334.878787878788,                       0,               791.8598484848485,                         1723.5,                 1,       50450,              0,                0,            0,           22252,    1605.1333333333334,               6365.2,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               52,                8,                  0, 0.5561583129584352,              1,  7.396315618140152, 0.6036843818598485,               0,              0,         1,       8,             7,                4,           null,    1128000,                       33700000,                       44824000,              36125191.615384616,      7.396315618140152,        0.6036843818598485,                        0,                        52,              44824000]
  - [   6, "3da6075ac167eec9",   7990,     416548,      104954,        25952,                   26260000,                       1,              44824000,      1098876868,                1,      38161769.23076923,              44848000,                  0,        null,               0,             33562, 6311.333333333333,                       0,               788.9166666666667,             1714.5151515151515,                 1,       52834,              0,                0,            0,           23302,    1604.5333333333333,               6340.2,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               52,                8,                  0, 0.5550241057987308,              1,  7.443111441742424, 0.5568885582575758,               0,              0,         1,       8,             7,                4,           null,    1128000,                       44824000,                       44848000,               38161769.23076923,      7.443111441742424,        0.5568885582575758,                        0,                        52,              44848000]
  - [   7, "29c2fa4c598206b9",   8056,     420237,      106155,        25101,         25906630.727762803,                       1,              33700000,      1118030417,                1,      37629886.79245283,              44824000,                  0,        null,               0,             34147, 6367.227272727273,                       0,                795.903409090909,              1732.378787878788,                 1,       51231,              0,                0,            0,           22451,    1604.6666666666667,    6361.266666666666,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               53,                8,                  0,   0.55917290754086,              1,  7.491335957969697,  0.508664042030303,               0,              0,         1,       8,             7,                4,           null,    1128000,                       33700000,                       44824000,               37629886.79245283,      7.491335957969697,         0.508664042030303,                        0,                        53,              44824000]
  - [   8, "33f205b36f2cb897",   8036,     418555,      106059,        25787,         26267336.312668465,                       1,              41884850,      1048774907,                1,     37134035.716981135,              44760000,                  0,        null,               0,             34091, 6341.742424242424,                       0,               792.7178030303031,              1724.530303030303,                 1,       54187,              0,                0,            0,           24425,                1603.3,               6336.3,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               53,                8,                  0, 0.5596790465684195,              1,  7.339856966848485, 0.6601430331515151,               0,              0,         1,       8,             7,                4,           null,    1128000,                       41884850,                       44760000,              37134035.716981135,      7.339856966848485,        0.6601430331515151,                        0,                        53,              44760000]
  - [   9, "fb351773e05bdcc5",   7998,     416746,      104538,        24926,         24905725.274725273,                       1,              33636000,      1065903394,                1,     37478615.384615384,              44776000,                  0,        null,               0,             44797, 6314.333333333333,                       0,               789.2916666666667,             1719.0151515151515,                 1,       52050,              0,                0,            0,           23564,    1603.6333333333334,               6346.7,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               52,                8,                  0, 0.5570031950104268,              1, 7.2628359740303035,  0.737164025969697,               0,              0,         1,       8,             7,                4,           null,    1128000,                       33636000,                       44776000,              37478615.384615384,     7.2628359740303035,         0.737164025969697,                        0,                        52,              44776000]
  - [  10, "ccd3ef899a981129",   8085,     420195,      105943,        25787,          25008991.91374663,                       1,              44760000,      1072851819,                1,     37825283.018867925,              44760000,                  0,        null,               0,             45378, 6366.590909090909,                       0,               795.8238636363636,              1732.378787878788,                 1,       53303,              0,                0,            0,           24425,                1603.5,    6361.833333333333,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               53,                8,                  0, 0.5602540989022399,              1,  7.393691078348485, 0.6063089216515152,               0,              0,         1,       8,             7,                4,           null,    1128000,                       44760000,                       44760000,              37825283.018867925,      7.393691078348485,        0.6063089216515152,                        0,                        53,              44760000]
  - [  11, "44b5426e3b05fa96",   8023,     417668,      104544,        25616,         25700241.758241758,                       1,              33700000,      1080326663,                1,      37495230.76923077,              44824000,                  0,        null,               0,             33759,  6328.30303030303,                       0,               791.0378787878788,                         1723.5,                 1,       52532,              0,                0,            0,           24254,    1603.7333333333333,    6360.333333333333,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               52,                8,                  0, 0.5569712274257729,              1,  7.305533866575757, 0.6944661334242425,               0,              0,         1,       8,             7,                4,           null,    1128000,                       33700000,                       44824000,               37495230.76923077,      7.305533866575757,        0.6944661334242425,                        0,                        52,              44824000]
  - [  12, "c6b5c179a2ad1836",   8079,     422102,      107610,        25586,          25280095.23809524,                       1,              33640000,      1091689206,                1,       37939703.7037037,              44760000,                  0,        null,               0,             45995, 6395.484848484848,                       0,               799.4356060606061,                           1739,                 1,       51746,              0,                0,            0,           24224,    1603.4666666666667,               6354.4,                             0,                                null,            0,            1,                      null,                    0,                 0,                       1,               54,                8,                  0, 0.5620481367902611,              1,  7.458816301712122, 0.5411836982878788,               0,              0,         1,       8,             7,                4,           null,    1128000,                       33640000,                       44760000,                37939703.7037037,      7.458816301712122,        0.5411836982878788,                        0,                        54,              44760000]
digest: "ebb260f8"
