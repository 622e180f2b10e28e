# yaml-language-server: $schema=../schema/scenario.schema.json
# How fast does an update reach ten nodes in two regions, and what does it cost?
#
# Look at "median update" and "bytes per update". The nodes choose their own peers; try --set cluster.overlay=ring.

version: 2
description: How fast does an update reach ten nodes in two regions, and what does it cost?
cluster: { nodes: 10 }
network: { sites: { names: [west, east], latency: 40 ms, within: 0.5 ms } }
workload: [{ key: "load:{node}", from: all, every: 2 s, size: 64 B }]
expect: { median update: { max: 1 s } }
