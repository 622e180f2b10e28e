# The recorded metrics of a scenario, with which later runs are compared. Times in nanoseconds, sizes in bytes; one row per seed.
# Recorded by: npx gossipsim check scenarios/gate/rollout.yaml --update --allow-code
format: gossipsim-baseline/5
scenario: gate-rollout
settings: "c2bea6d7"
inputs:
  gossipsim: "0.6.0"
  settings: { duration: "a17b0096", stop: "0e7c22ea", network: "919a44bb", host: "55519c26", faults: "20755817", measure: "c11d4777", cluster: "b7db778b", protocol: "672a3a6b", workload: "6dfb3b7d" }
  auto: { warmup: 0, duration: 14000000000, cluster.descriptors: 1 }
means:
  bytes.wire: 527077 # 515 KiB
  bytes.total: 356836 # 348 KiB
  dissemination.t99.p50: 148116667 # 148 ms
  dissemination.delivered: 1 # 100 %
  membership.time: 1337340759 # 1.34 s
  membership.share: 1 # 100 %
  dissemination.t99.mean: 221643805 # 222 ms
  dissemination.t99.p99: 711002097 # 711 ms
  dissemination.late: 0
  catchUp.max: 476391419 # 476 ms
  bytes.crossSite: 154947 # 151 KiB
  bytes.perNode.max: 136757 # 134 KiB
  bytes.wireRate: 37648 # 36.8 KiB/s
  bytes.crossSiteWireRate: 14522 # 14.2 KiB/s
  bytes.wirePerSecondPerNode.mean: 2510 # 2.45 KiB/s
  bytes.wirePerSecondPerNode.max: 10141 # 9.90 KiB/s
  bytes.busiestNode: 1
  warmup.bytes: null
  warmup.wire: null
  warmup.updates: null
  warmup.recurring: null
  warmup.needs: 0
  coldStart.bytes: 78686 # 76.8 KiB
  steady.bytesPerSecond: 7635 # 7.46 KiB/s
  steady.wirePerSecond: 10869 # 10.6 KiB/s
  steady.crossSiteWirePerSecond: 3918 # 3.83 KiB/s
  beforeFaults.crossSiteWirePerSecond: null
  steady.needs: 40000000000 # 40 s
  infos.copies: 1.1008561 # 1.10 ×
  detection.connections.max: 60000000 # 60 ms
  detection.undetected: 0.166666667
  detection.excused: 0.166666667
  dissemination.beforeEnd: 0.993141093 # 99.3 %
  workload.updates: 0
  workload.sources: 0
  workload.overtaken: null
  workload.share: null
  workload.kinds: 0
  readable.keys: null
  readable.pending: null
  readable.growth: null
  recovery.split: 0
  connected: 1 # 100 %
  running: 15
  overlay.edges: 14
  overlay.diameter: 4
  overlay.cutOff: null
  bound.time: 60128000 # 60.1 ms
  membership.falseDeaths: 0
  detection.dead.max: 83333333 # 83.3 ms
  membership.falseDeathsOfHealthy: 0
  bytes.envelope: 3800 # 3.71 KiB
  bytes.identity: 27129 # 26.5 KiB
  bytes.infos: 267985 # 262 KiB
  bytes.stamps: 57922 # 56.6 KiB
  dissemination.complete: 128.666667
  dissemination.deliveries: 1950
  dissemination.incomplete: 0
  dissemination.published: 128.666667
  infos.bytes.gossip-lifespan: 13401 # 13.1 KiB
  infos.bytes.gossip-member: 151936 # 148 KiB
  infos.bytes.gossip-suspect: 6666 # 6.51 KiB
  infos.bytes.node: 83181 # 81.2 KiB
  infos.bytes.sentinel: 12801 # 12.5 KiB
  wire.acknowledgements: 66967 # 65.4 KiB
  wire.compression: -80452 # -78.6 KiB
  wire.framing: 25207 # 24.6 KiB
  wire.handshake: 45222 # 44.2 KiB
  wire.headers: 111245 # 109 KiB
  wire.heartbeat: 2051 # 2.00 KiB
  wire.protobuf: 356836 # 348 KiB
  wire.retransmitted: 0
  wire.tls: 0
columns:
    [seed,        fingerprint, events, bytes.wire, bytes.total, dissemination.t99.p50, dissemination.delivered, membership.time, membership.share, dissemination.t99.mean, dissemination.t99.p99, dissemination.late, catchUp.max, bytes.crossSite, bytes.perNode.max,     bytes.wireRate, bytes.crossSiteWireRate, bytes.wirePerSecondPerNode.mean, bytes.wirePerSecondPerNode.max, bytes.busiestNode, warmup.bytes, warmup.wire, warmup.updates, warmup.recurring, warmup.needs, coldStart.bytes, steady.bytesPerSecond, steady.wirePerSecond, steady.crossSiteWirePerSecond, beforeFaults.crossSiteWirePerSecond, steady.needs,       infos.copies, detection.connections.max, detection.undetected, detection.excused, dissemination.beforeEnd, workload.updates, workload.sources, workload.overtaken, workload.share, workload.kinds, readable.keys, readable.pending, readable.growth, recovery.split, connected, running, overlay.edges, overlay.diameter, overlay.cutOff, bound.time, membership.falseDeaths, detection.dead.max, membership.falseDeathsOfHealthy, dissemination.t99.max]
rows:
  - [   1, "13f4f9f18a3b1a1a",   9890,     521617,      352848,             141812000,                       1,      1320106881,                1,          209990901.136,             487272000,                  0,   360576000,          155860,            140423, 37258.357142857145,      14652.714285714286,              2483.8904761904764,                        10397.5,                 1,         null,        null,           null,             null,            0,           78945,                  7277,                10187,                          3848,                                null,  40000000000, 1.1011351909184726,                  60000000,                    0,                 0,      0.9926354550236718,                0,                0,               null,           null,              0,          null,             null,            null,              0,         1,      15,            14,                4,           null,   60128000,                      0,                  0,                               0,             487272000]
  - [   2, "63732c2984678d10",  10386,     547608,      372876,             136972000,                       1,      1353192168,                1,     198008437.85714287,             497076000,                  0,   360600000,          158258,            142535, 39114.857142857145,       14651.42857142857,               2607.657142857143,             10721.714285714286,                 1,         null,        null,           null,             null,            0,           80909,                7545.5,              10677.5,                        3364.5,                                null,  40000000000, 1.1020803096274794,                  60000000,                    0,                 0,      0.9950396825396826,                0,                0,               null,           null,              0,          null,             null,            null,              0,         1,      15,            14,                4,           null,   60128000,                      0,                  0,                               0,             497076000]
  - [   3, "61ab413d3310e80e",  10041,     528933,      358718,             141392000,                       1,      1338964677,                1,     193850457.65384614,             487364000,                  0,   360600000,          155545,            128890,  37780.92857142857,                 14615.5,              2518.7285714285713,              9704.214285714286,                 1,         null,        null,           null,             null,            0,           76735,                7358.5,                10218,                        3874.5,                                null,  40000000000, 1.1043307086614174,                  60000000,                    0,                 0,      0.9929006085192698,                0,                0,               null,           null,              0,          null,             null,            null,              0,         1,      15,            14,                4,           null,   60128000,                      0,                  0,                               0,             487364000]
  - [   4, "92b567bae9385c21",  10417,     550372,      373486,             156288000,                       1,      1350773220,                1,      286772893.7185185,            1754860514,                  0,  1055436514,          163378,            144007,  39312.28571428572,       15383.92857142857,               2620.819047619048,             10595.357142857143,                 1,         null,        null,           null,             null,            0,           80415,                  9188,              13821.5,                        4820.5,                                null,  40000000000, 1.1125060357315306,                  60000000,                    1,                 1,      0.9931439764936337,                0,                0,               null,           null,              0,          null,             null,            null,              0,         1,      15,            14,                4,           null,   60128000,                      0,       ">500000000",                               0,            1856616514]
  - [   5, "17f96c47bc704464",   9953,     522844,      351213,             156020000,                       1,      1332564448,                1,     207496310.02362204,             487432000,                  0,   360584000,          150145,            132932,              37346,       14029.07142857143,               2489.733333333333,              9985.142857142857,                 1,         null,        null,           null,             null,            0,           79153,                7288.5,                10168,                          3829,                                null,  40000000000, 1.0909090909090908,                  60000000,                    0,                 0,      0.9927272727272727,                0,                0,               null,           null,              0,          null,             null,            null,              0,         1,      15,            14,                4,           null,   60128000,                      0,                  0,                               0,             487432000]
  - [   6, "24002058b9e4b626",   9234,     491086,      331874,             156216000,                       1,      1328443159,                1,     233743829.78688523,             552008068,                  0,   360552000,          146495,            131754,  35077.57142857143,      13799.642857142857,              2338.5047619047623,              9440.285714285714,                 1,         null,        null,           null,             null,            0,           75957,                7150.5,                10143,                        3769.5,                                null,  40000000000, 1.0941752857920524,                  60000000,                    0,                 0,       0.992399565689468,                0,                0,               null,           null,              0,          null,             null,            null,              0,         1,      15,            14,                4,           null,   60128000,                      0,                  0,                               0,             552008068]
digest: "a7d92104"
