# yaml-language-server: $schema=../../../schema/scenario.schema.json
# Dadgar, Phillips and Currey, "Lifeguard: local health awareness for more accurate failure detection" (2018): median
# latencies with beta 6. The paper pools many numbers and lengths of stalls, of which this is one. The limits allow one
# probe interval. For its false positives, see ../README.md.

name: lifeguard-alpha5
description: How soon does Lifeguard with alpha 5 detect 16 stalled agents among 128?
duration: 55 s
seeds: 5
protocol: { preset: memberlist-lan, suspicionMult: 5, compression: false }
cluster: { nodes: 128, start: { within: 5 s } }
network: { sites: { latency: 50 us } }
host: { processing: { message: 0 us, info: 0 us } }
workload: []
faults: [{ at: 15 s, pause: 113-128, for: 32768 ms }]

expect:
  detection.firstDeath.p50: { min: 11.45 s, max: 13.45 s, over: mean } # first detection 12.45 s
  detection.paused.p50: { min: 11.91 s, max: 13.91 s, over: mean } # full dissemination 12.91 s
