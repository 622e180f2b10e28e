# yaml-language-server: $schema=../schema/scenario.schema.json
# How long does a message take to reach 1,000 gossipsub nodes, by its size?
#
#   npx gossipsim sweep gossipsub-delays --allow-code
#
# Look at dissemination.arrival.mean.png. Waku ran 1,000 nwaku nodes under Shadow (github.com/waku-org/research,
# rln-delay-simulations/raw). These are the means of their arrivals, without the first message:
#
#                               10 kB    25 kB   100 kB     500 kB
#   100 ms, 38/83 Mbit/s       508 ms            829 ms   1,769 ms
#   150 ms, 100 Mbit/s                  756 ms   900 ms   1,358 ms
#
# The latencies, the bandwidths and D = 6 are theirs. The comments below mark what is assumed or fitted.

version: 2
name: gossipsub-delays
description: How long does a message take to reach 1,000 gossipsub nodes, by its size?
duration: 29 s

protocol:
  module: ../examples/protocols/gossipsub.mjs
  options:
    dials: 25 # theirs for the second network; assumed for the first, where they asked for 50
    D_high: 8 # assumed, from nwaku's source; the other options keep their defaults
    # Making and checking a proof. Their sum is fitted to each network's earliest arrival, and the split is assumed.
    publish_delay: 150 ms
    validation_delay: 12 ms

cluster:
  nodes: 1000

network:
  sites: { latency: 100 ms }
  host: { up: 38 Mbit/s, down: 83 Mbit/s }
  # Fitted. This imitates Shadow, not a real host: no slow start, and copies leave one after another. Remove it to model
  # Linux, where they share the uplink, and large messages take several times as long.
  congestionWindow: none

workload:
  - { key: "message:{seq}", size: 100 kB, from: 1, at: 5 s, burst: { count: 3, spacing: 8 s } }

scorecard: [dissemination.arrival.mean]

expect:
  dissemination.delivered: { min: 100 % }

sweep:
  workload.0.size: [10 kB, 25 kB, 100 kB, 500 kB]
  together:
    - label: network
      labels: ["100 ms, 38/83 Mbit/s", "150 ms, 100 Mbit/s"]
      network.sites.latency: [100 ms, 150 ms]
      network.host.up: [38 Mbit/s, 100 Mbit/s]
      network.host.down: [83 Mbit/s, 100 Mbit/s]
      protocol.options.publish_delay: [150 ms, 276 ms]
      protocol.options.validation_delay: [12 ms, 4.5 ms]
  metrics: [dissemination.arrival.mean, bytes.wire]
