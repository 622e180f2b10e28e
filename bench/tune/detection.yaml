name: detection
seeds: 5
duration: 30 s
protocol: { preset: memberlist-lan, compression: false }
cluster: { nodes: 8, start: { within: 200 ms, order: ids } }
network: { sites: { latency: 30 ms }, loss: 3 % }
faults:
  - { at: 3 s, pause: 3, for: 2 s }
  - { at: 12 s, powerOff: 6 }
expect:
  membership.falseDeaths: { max: 0 }
  bytes.wire: { max: 100 KiB, over: mean }
tune:
  minimize: detection.dead.max
  protocol.probeInterval: { from: 200 ms, to: 2 s, scale: log, values: 9 }
  protocol.probeTimeout: [50 ms, 100 ms, 190 ms]
  protocol.suspicionMult: [1, 2, 3, 4, 5, 6, 8]
  protocol.indirectChecks: [0, 1, 3]
