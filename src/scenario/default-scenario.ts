/** Stands for the default scenario wherever a file would be named. */
export const defaultScenarioFile = "(defaults)";

/** What runs without a file. The workload is spelled out, so that every protocol gets the same. */
export const defaultScenario = `version: 2
name: default
nodes: 20
network: { latency: 5 ms }
workload:
  - { key: "update:{node}", size: 100 B, every: 10 s }
`;

export const defaultsNotice =
  "no scenario file; the defaults are nodes=20 and network.latency=5ms, and each node publishes 100 B every 10 s (validate --print shows the rest)";
