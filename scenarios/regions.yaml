# yaml-language-server: $schema=../schema/scenario.schema.json
# Which topology spreads an update across three regions fastest, and what does it risk?
#
# `gossipsim compare regions` runs all four. Look at the update time beside the nodes that one crash cuts off.

version: 2
description: Which topology spreads an update across three regions fastest, and what does it risk?
seeds: 4
cluster: { nodes: 200, overlay: two-level }
network: { sites: { names: [america, europe, asia], latency: 50 ms, within: 1 ms } }
workload: [{ key: config, from: random, size: 1 KiB }]
sweep: { cluster.overlay: [star, tree, random, two-level] }
