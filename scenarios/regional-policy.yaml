# yaml-language-server: $schema=../schema/scenario.schema.json
# How much time and cross-region traffic does an overlay save that knows the regions, and what happens when one of its roots fails?
#
# 30 nodes run the regional policy (docs/policies.md). At 25 s node 21, the root of europe, loses power. The expectations show the time to all nodes and
# the bytes between regions before that, and the slowest version afterwards. For the same with CockroachDB's own policy:
#
#   npx gossipsim compare scenarios/regional-policy.yaml --set protocol.policy=shipped

name: regional-policy
description: How much time and cross-region traffic does an overlay save that knows the regions, and what happens when one of its roots fails?
duration: 35 s

cluster:
  nodes: 30
  placement: even
  join: first
  start: { within: 100 ms }
  locality: "region={site}"

network:
  sites:
    values: one-way
    table: |
      from\to,east,west,europe
      east,0.5,30,60
      west,30,0.5,80
      europe,60,80,0.5
  jitter: { kind: lognormal, sigma: 0.1 }

protocol:
  preset: cockroach-25.4
  policy: regional

faults:
  - { powerOff: 21, at: 25 s }

expect:
  dissemination.t100.p50: { from: 10 s, to: 24 s, max: 96 ms }
  dissemination.t100.max: { from: 24 s, max: 2.5 s }
  bytes.crossSite: { from: 10 s, to: 24 s, max: 150 KiB }
