# yaml-language-server: $schema=../schema/scenario.schema.json
version: 2
name: program
description: How fast does ordinary Node.js code spread a value over its own sockets, and for how many bytes?

protocol:
  program: ./node.mjs                 # experimental; runs only with --allow-code
  options: { retryMs: 500 }           # the program's host.options

cluster:
  nodes: 16
  join: { random: 3 }                 # the program's host.seeds

network:
  sites: { latency: 10 ms }

workload:                             # each value goes to the program's `publish`
  - { key: news, size: 2 KiB, from: 1, every: 1 s }

expect:
  dissemination.t100: { max: 500 ms }
