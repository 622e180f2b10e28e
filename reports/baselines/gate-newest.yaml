# The recorded metrics of a scenario, with which later runs are compared. Times in nanoseconds, sizes in bytes; one row per seed.
# Recorded by: npx gossipsim check scenarios/gate/newest.yaml --update
format: gossipsim-baseline/5
scenario: gate-newest
settings: "81aace61"
inputs:
  gossipsim: "0.6.0"
  settings: { duration: "889f2a69", warmup: "a7b1e6ca", stop: "0e7c22ea", network: "ae2e059f", host: "44eab019", faults: "4ca3ce11", measure: "a2c36246", cluster: "45e9fd91", protocol: "d7b4caf7", workload: "9fd136d9" }
  auto: { warmup: 1000000000, duration: 24000000000, cluster.descriptors: 1 }
means:
  bytes.wire: 276763 # 270 KiB
  bytes.total: 145307 # 142 KiB
  dissemination.t99.p50: 41951033 # 42.0 ms
  dissemination.delivered: 1 # 100 %
  membership.time: 135160326 # 135 ms
  membership.share: 1 # 100 %
  dissemination.t99.mean: 70406258 # 70.4 ms
  dissemination.t99.p99: 1205247689 # 1.21 s
  dissemination.late: 0.00290281265 # 0.290 %
  catchUp.max: 8258382 # 8.26 ms
  bytes.crossSite: 60642 # 59.2 KiB
  bytes.perNode.max: 42091 # 41.1 KiB
  bytes.wireRate: 12033 # 11.8 KiB/s
  bytes.crossSiteWireRate: 5171 # 5.05 KiB/s
  bytes.wirePerSecondPerNode.mean: 2006 # 1.96 KiB/s
  bytes.wirePerSecondPerNode.max: 3137 # 3.06 KiB/s
  bytes.busiestNode: 5
  warmup.bytes: 11694 # 11.4 KiB
  warmup.wire: 22006 # 21.5 KiB
  warmup.updates: 0
  warmup.recurring: 0
  warmup.needs: 0
  coldStart.bytes: 10477 # 10.2 KiB
  steady.bytesPerSecond: 4706 # 4.60 KiB/s
  steady.wirePerSecond: 10466 # 10.2 KiB/s
  steady.crossSiteWirePerSecond: 4671 # 4.56 KiB/s
  beforeFaults.crossSiteWirePerSecond: 4348 # 4.25 KiB/s
  steady.needs: 0
  infos.copies: 1.43596391 # 1.44 ×
  detection.connections.max: 10000000 # 10 ms
  detection.undetected: 0
  detection.excused: 0
  dissemination.beforeEnd: 0.996640609 # 99.7 %
  workload.updates: 75.6666667
  workload.sources: 13
  workload.overtaken: 0
  workload.share: 0.765510375 # 76.6 %
  workload.kinds: 3
  readable.keys: 7.41709439
  readable.pending: 0.582905612
  readable.growth: 0
  recovery.split: 0
  connected: 1 # 100 %
  running: 6
  overlay.edges: 7
  overlay.diameter: 3
  overlay.cutOff: 0
  bound.time: 12384000 # 12.4 ms
  dissemination.t99.p50.leader: null
  dissemination.t99.p99.leader: null
  dissemination.t99.mean.leader: null
  "dissemination.t99.p50.load:*": 41951033 # 42.0 ms
  "dissemination.t99.p99.load:*": 1205247689 # 1.21 s
  "dissemination.t99.mean.load:*": 70980649 # 71.0 ms
  dissemination.t99.p50.schema: 30948263 # 30.9 ms
  dissemination.t99.p99.schema: 30948263 # 30.9 ms
  dissemination.t99.mean.schema: 30948263 # 30.9 ms
  readable.keys.leader: 0.868566832
  readable.pending.leader: 0.131433168
  readable.growth.leader: 0
  workload.updates.leader: 6
  "readable.keys.load:*": 5.72450932
  "readable.pending.load:*": 0.275490678
  "readable.growth.load:*": 0
  "workload.updates.load:*": 68.6666667
  readable.keys.schema: 0.824018234
  readable.pending.schema: 0.175981766
  readable.growth.schema: 0
  workload.updates.schema: 1
  bytes.envelope: 1504 # 1.47 KiB
  bytes.identity: 13573 # 13.3 KiB
  bytes.infos: 116207 # 113 KiB
  bytes.stamps: 14023 # 13.7 KiB
  dissemination.complete: 69.6666667
  dissemination.deliveries: 346.5
  dissemination.incomplete: 0
  dissemination.published: 75.6666667
  infos.bytes.leader: 1065 # 1.04 KiB
  infos.bytes.load: 76910 # 75.1 KiB
  infos.bytes.node: 4972 # 4.86 KiB
  infos.bytes.schema: 33260 # 32.5 KiB
  wire.acknowledgements: 34528 # 33.7 KiB
  wire.compression: 0
  wire.framing: 10530 # 10.3 KiB
  wire.handshake: 1232 # 1.20 KiB
  wire.headers: 56619 # 55.3 KiB
  wire.heartbeat: 25120 # 24.5 KiB
  wire.protobuf: 145307 # 142 KiB
  wire.retransmitted: 3426 # 3.35 KiB
  wire.tls: 0
columns:
    [seed,        fingerprint, events, bytes.wire, bytes.total, dissemination.t99.p50, dissemination.delivered, membership.time, membership.share, dissemination.t99.mean, dissemination.t99.p99,   dissemination.late, catchUp.max, bytes.crossSite, bytes.perNode.max,     bytes.wireRate, bytes.crossSiteWireRate, bytes.wirePerSecondPerNode.mean, bytes.wirePerSecondPerNode.max, bytes.busiestNode, warmup.bytes, warmup.wire, warmup.updates, warmup.recurring, warmup.needs, coldStart.bytes, steady.bytesPerSecond, steady.wirePerSecond, steady.crossSiteWirePerSecond, beforeFaults.crossSiteWirePerSecond, steady.needs,       infos.copies, detection.connections.max, detection.undetected, detection.excused, dissemination.beforeEnd, workload.updates, workload.sources, workload.overtaken,     workload.share, workload.kinds,      readable.keys,   readable.pending, readable.growth, recovery.split, connected, running, overlay.edges, overlay.diameter, overlay.cutOff, bound.time, dissemination.t99.p50.leader, dissemination.t99.p99.leader, dissemination.t99.mean.leader, "dissemination.t99.p50.load:*", "dissemination.t99.p99.load:*", "dissemination.t99.mean.load:*", dissemination.t99.p50.schema, dissemination.t99.p99.schema, dissemination.t99.mean.schema, readable.keys.leader, readable.pending.leader, readable.growth.leader, workload.updates.leader, "readable.keys.load:*", "readable.pending.load:*", "readable.growth.load:*", "workload.updates.load:*", readable.keys.schema, readable.pending.schema, readable.growth.schema, workload.updates.schema, dissemination.t99.max]
rows:
  - [   1, "90858e3f3175fbc1",   4353,     275531,      144672,              42444000,                       1,       127140488,                1,      71109164.75362319,            1780892323, 0.008746355685131196,     6344000,           60105,             42279, 11979.608695652174,                    5116,              1996.6014492753623,             3153.0434782608695,                 5,        11618,       21924,              0,                0,            0,           11596,                4644.5,   10305.833333333334,             4538.833333333333,                                5414,            0, 1.4285714285714286,                  10000000,                    0,                 0,                       1,               75,               13,                  0, 0.7636723070117231,              3,  7.373257618262774, 0.6267423817372263,               0,              0,         1,       6,             7,                3,              0,   12384000,                         null,                         null,                          null,                       42444000,                     1780892323,               71694299.52941176,                     31320000,                     31320000,                      31320000,   0.8685668321167883,      0.1314331678832117,                      0,                       6,      5.680687107313869,        0.3193128926861314,                        0,                        68,   0.8240036788321168,     0.17599632116788322,                      0,                       1,            1780892323]
  - [   2, "ff75b80467e6e7b0",   4385,     277649,      145412,              42384000,                       1,       134898792,                1,      62327129.48571429,             966444000,                    0,    17830291,           60717,             42330, 12071.695652173914,       5215.652173913043,               2011.949275362319,              3136.391304347826,                 5,        11680,       22434,              0,                0,            0,            9018,     4676.916666666667,   10432.583333333334,                       4681.25,                                4826,            0, 1.4346590909090908,                  10000000,                    0,                 0,      0.9942528735632183,               76,               13,                  0, 0.7664016724892031,              3,  7.418202505569343,  0.581797494430657,               0,              0,         1,       6,             7,                3,              0,   12384000,                         null,                         null,                          null,                       42384000,                      966444000,               62775580.63768116,                     31384000,                     31384000,                      31384000,   0.8685668321167883,      0.1314331678832117,                      0,                       6,      5.725632461773722,       0.27436753822627735,                        0,                        69,   0.8240032116788322,     0.17599678832116789,                      0,                       1,             966444000]
  - [   3, "80d8cab316316ba1",   4364,     276609,      146027,              39726197,                       1,       143149622,                1,     52825512.614285715,             691544080,                    0,     6344000,           60911,             41724, 12026.478260869566,        5113.95652173913,              2004.4130434782608,              3097.695652173913,                 5,        11814,       22280,              0,                0,            0,           10690,     4730.833333333333,   10469.916666666666,             4635.083333333333,                                4473,            0, 1.4378531073446328,                  10000000,                    0,                 0,                       1,               76,               13,                  0,  0.766508933279462,              3,  7.372830966094891, 0.6271690339051095,               0,              0,         1,       6,             7,                3,              0,   12384000,                         null,                         null,                          null,                       39726197,                      691544080,               53136259.17391305,                     31384000,                     31384000,                      31384000,   0.8685668321167883,      0.1314331678832117,                      0,                       6,       5.68026092229927,        0.3197390777007299,                        0,                        69,   0.8240032116788322,     0.17599678832116789,                      0,                       1,             691544080]
  - [   4, "f76bf6974c5efa38",   4255,     274991,      144710,              42384000,                       1,       157775186,                1,     101730581.51428571,            1848926744, 0.008670520231213872,     6344000,           60617,             41986, 11956.130434782608,       5165.652173913043,              1992.6884057971013,              3145.782608695652,                 5,        11998,       22068,              0,                0,            0,           11976,     4691.333333333333,   10340.833333333334,                          4628,                                4614,            0, 1.4425287356321839,                  10000000,                    0,                 0,      0.9855907780979827,               76,               13,                  0, 0.7657521940432589,              3,  7.449632353343066, 0.5503676466569343,               0,              0,         1,       6,             7,                3,              0,   12384000,                         null,                         null,                          null,                       42384000,                     1848926744,              102787059.85507247,                     28833576,                     28833576,                      28833576,   0.8685668321167883,      0.1314331678832117,                      0,                       6,     5.7569726444379565,        0.2430273555620438,                        0,                        69,   0.8240928767883212,     0.17590712321167884,                      0,                       1,            1848926744]
  - [   5, "aa89155247557511",   4389,     278411,      145872,              42384000,                       1,       120404094,                1,      71462883.42857143,             977384000,                    0,     6344000,           60990,             42126, 12104.826086956522,       5228.739130434783,              2017.4710144927537,             3148.0434782608695,                 5,        11614,       22080,              0,                0,            0,           10448,     4757.083333333333,   10677.416666666666,                       4823.75,                                2746,            0, 1.4350282485875707,                  10000000,                    0,                 0,                       1,               76,               13,                  0,  0.766192278161676,              3,  7.465953142854015, 0.5340468571459853,               0,              0,         1,       6,             7,                3,              0,   12384000,                         null,                         null,                          null,                       42384000,                      977384000,                72043736.8115942,                     31384000,                     31384000,                      31384000,   0.8685668321167883,      0.1314331678832117,                      0,                       6,      5.773383099058394,       0.22661690094160583,                        0,                        69,   0.8240032116788322,     0.17599678832116789,                      0,                       1,             977384000]
  - [   6, "9dc33d38ec48e586",   4347,     277386,      145151,              42384000,                       1,       127593776,                1,      62982275.43478261,             966294987,                    0,     6344000,           60510,             42098, 12060.260869565218,       5188.304347826087,              2010.0434782608693,              3142.304347826087,                 5,        11442,       21248,              0,                0,            0,            9134,     4734.083333333333,   10567.333333333334,                        4716.5,                                4017,            0,  1.437142857142857,                  10000000,                    0,                 0,                       1,               75,               13,                  0, 0.7645348636936707,              3, 7.4226897391824815, 0.5773102608175182,               0,              0,         1,       6,             7,                3,              0,   12384000,                         null,                         null,                          null,                       42384000,                      966294987,              63446955.955882356,                     31384000,                     31384000,                      31384000,   0.8685668321167883,      0.1314331678832117,                      0,                       6,      5.730119695386861,       0.26988030461313867,                        0,                        68,   0.8240032116788322,     0.17599678832116789,                      0,                       1,             966294987]
digest: "c8097b69"
