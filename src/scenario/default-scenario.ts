/** Stands for the default scenario wherever a file would be named. */
export const defaultScenarioFile = "(defaults)";

/** What runs without a file. The workload is spelled out, so that every protocol gets the same. */
export const defaultScenario = `name: default
duration: 20 s
cluster:
  nodes: 20
  start: { within: 0 s }
network:
  sites: { latency: 5 ms }
workload:
  - { key: "update:{node}", size: 100 B, from: all, at: 1 s, every: 10 s, phase: random }
  # CockroachDB's heartbeat, which is not measured.
  - { key: sentinel, size: 16 B, from: 1, every: 5 s, ttl: 10 s }
`;

export const defaultsNotice =
  "no scenario file; the defaults are cluster.nodes=20, network.sites.latency=5ms, duration=20s; all nodes start at once and publish 100 B every 10 s (validate --print shows the rest)";
