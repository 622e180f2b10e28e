# yaml-language-server: $schema=../../../schema/scenario.schema.json
# Demers et al., "Epidemic algorithms for replicated database maintenance" (Xerox CSL-89-1), table 1. A round is 1 s.
# The limits allow 20 % on the residue, 5 % on traffic and one round on t_last. The mean time is below the published one,
# so that is only its upper limit (../README.md).

name: demers-k1
description: Rumour mongering among 1,000 sites, with feedback and a counter of 1.
duration: 30 s
seeds: 20
protocol: { module: ../../../examples/protocols/rumour.mjs, options: { interval: 1 s, k: 1 } }
cluster: { nodes: 1000, start: { within: 0 s } }
network: { sites: { latency: 1 ms } }
workload: [{ key: rumour, from: 1, at: 1 ms, size: 8 B }]
measure: { deadline: 29 s }

expect:
  dissemination.delivered: { min: 78.4 %, max: 85.6 %, over: mean } # residue 0.18
  infos.perNodeAndUpdate: { min: 1.615, max: 1.785, over: mean } # traffic 1.7
  dissemination.arrival.mean: { max: 11 s, over: mean } # t_ave 11.0
  dissemination.arrival.max: { min: 15.8 s, max: 17.8 s, over: mean } # t_last 16.8
