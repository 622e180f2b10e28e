# x.yaml with every default filled in

name: base
description: "" # default
seed: 1 # default
duration: 60 s

cluster:
  groups:
    - { name: eu, nodes: 3, site: frankfurt }
    - { name: us, nodes: 3, site: dallas }
    - { name: both, nodes: 3, site: even }
  overlay: self-organizing # default
  join: first # default
  start: { as: new, ids: round-trip, dialSelf: false, within: 100 ms, listen: at-start, order: any } # default
  descriptors: true # default
  autoSentinel: true # default

network:
  sites: { latency: 60 ms, within: 0.5 ms, names: [ frankfurt, dallas ] }
  loopback: 20 us # default
  jitter: { kind: lognormal, sigma: 0.1 }
  loss: 0 % # default
  links: [] # default
  host: { up: unlimited, down: unlimited } # default
  transport:
    kind: grpc # default
    compression: none # default
    headers: true # default
    acknowledgements: true # default
    handshakes: true # default
    heartbeats: true # default
  congestionWindow: distant # default
  slowStartAfterIdle: true # default
  keepalive:
    heartbeat: 3 s # cockroach-2.0
    silence: 6 s # default
  connectTimeout: 6 s # cockroach-2.0
  writeQuota: 64 KiB # default

host:
  processing: { message: 60 us, info: 4 us, wakeUp: 0 us, wakeDelay: 0 us, stream: 0 us, streamSpread: 0 % } # default
  processor: own # default
  order: arrival # default
  callbacks: [] # default
  receiverFirst: 1.4 % # default
  persistAddresses: true # default

protocol:
  preset: cockroach-2.0
  maxHops: 4
  minPeers: 3 # cockroach-2.0
  peersRoot: 3 # cockroach-2.0
  resend: replace # cockroach-2.0
  highWaterStamps: full # cockroach-2.0
  identity: every-request # cockroach-2.0
  startMarkers: false # cockroach-2.0
  firstSend: at-once # cockroach-2.0
  emptyFirstReply: false # cockroach-2.0
  clientsInterval: off # cockroach-2.0
  clientsTtl: 4 s # cockroach-2.0
  stallInterval: 30 s # cockroach-2.0
  bootstrapInterval: 1 s # cockroach-2.0
  cullInterval: 1 min # cockroach-2.0
  jitter: 25 % # cockroach-2.0
  batchDelay: 0 s # cockroach-2.0
  tightenInterval: 0 s # cockroach-2.0
  incomingSlack: 0 # cockroach-2.0
  callbacks: all # cockroach-2.0
  callbackWorkers: one # cockroach-2.0
  dialBreaker: true # cockroach-2.0

workload:
  - key: load:{node}
    size: 64 B
    from: [ eu, 4 ]
    at: 0 s # default
    every: 10 s
    phase: fixed # default
    jitter: 0 % # default
faults: [ { partition: [ [ eu ], [ us ] ], at: 10 s, for: 5 s } ]
measure: { settle: 5 s, bin: auto } # default

expect:
  membership.time:
    max: 5 s
    over: worst # default
