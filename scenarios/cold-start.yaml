# yaml-language-server: $schema=../schema/scenario.schema.json
# How long do 300 nodes take to find each other, and how many bytes does that cost?
#
# `stop: membership` ends the run as soon as every node knows every node. "start-up" and "cold-start bytes" are the answer. The chart of
# membership has a step because nodes that dial before node 1 has started are refused, and try again a second later.
#
# To compare topologies: npx gossipsim compare cold-start --vary cluster.overlay=star,tree,random
# For the traffic of the running cluster, which takes several times as long to simulate: --set stop=

version: 2
description: How long do 300 nodes take to find each other, and how many bytes does that cost?
stop: membership

cluster: { nodes: 300 }
network: { sites: { latency: 5 ms } }
