/** What the examples name. */
export const exampleFiles = { "scenarios/data/upgrade.csv": "time,node,key,size,ttl\n1.5 s,3,store:3,261 B,2 min\n" };

/** Examples of the sections that no other page shows. Each must be valid on top of `base`. */
export const examples: Readonly<Record<string, string>> = {
  cluster: `cluster:
  groups:
    - { name: eu, nodes: 15, site: frankfurt }
    - { name: us, nodes: 15, site: dallas }
  join: { nodes: [1, 16] }
  start: { within: 1 s }
  locality: "region={site},zone={group}"
`,
  network: `network:
  sites: { names: [frankfurt, dallas], latency: 60 ms, within: 0.5 ms }
  jitter: { kind: lognormal, sigma: 0.1 }
  host: 1 Gbit/s
  transport: grpc-tls
`,
  workload: `workload:
  - use: cockroach-25.4
  - { key: "load:{node}", from: all, every: 10 s, jitter: 10 %, size: 64 B, ttl: 30 s }
  - { key: settings, from: 1, at: 20 s, size: 4 KiB }
  - key: "job:{group}:{node}"
    from: frankfurt
    every: { kind: exponential, mean: 5 s }
    size: { kind: lognormal, mean: 1 KiB, sigma: 0.5 }
    burst: { count: 20, spacing: 1 ms }
  - { replay: data/upgrade.csv, at: 5 s }
`,
  faults: `faults:
  - { at: 20 s, for: 10 s, partition: [[frankfurt], [dallas]] }
  - { at: 25 s, crash: { random: 5 % }, restart: 8 s }
  - { at: 30 s, clock: { node: 7, offset: -250 ms, drift: 50 ppm } }
`,
};
