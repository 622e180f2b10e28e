import { load } from "./load.mjs";

/** At full speed. */
const { host, network } = load("base");

/** Nodes that start alone do not wait for each other, whatever they share. */
const staggered = ["cluster.start.within=2 s", "cluster.start.order=ids", "host.receiverFirst=0.3 %"];

/** All latencies and intervals of the original were so many times as long. Divided by that again, they are as before, and what the machine does takes less time. */
const slowedDown = (times) => {
  const duration = (nanoseconds) => `${Math.round(nanoseconds / times)} ns`;
  const { message, info, wakeUp, wakeDelay, stream } = host.processing;
  return [
    `network.sites.latency=${Math.round(10e6 + network.loopback / times)} ns`,
    `network.loopback=${duration(network.loopback)}`,
    `network.jitter={ kind: lognormal, sigma: ${network.jitter.sigma / times} }`,
    `host.processing={ message: ${duration(message)}, info: ${duration(info)}, wakeUp: ${duration(wakeUp)}, wakeDelay: ${duration(wakeDelay)}, stream: ${duration(stream)} }`,
  ];
};

/**
 * The files give each node a machine of its own, as users do. These set-ups are only for comparing: all nodes share the recording machine's two cores. It spent
 * 0.23 ms on each message, sending, receiving and recording it: 0.24 s for a join of 27 nodes with 1,037 messages.
 */
const oneMachine = (times) => ["host.processor=shared", `host.processing.message=${Math.round(115e3 / times)} ns`];

/** Only in the latest recordings, node descriptors had a build tag and the time of the start. This is as long. */
const longDescriptors = "cluster.locality=region=ab";

/** Joins take either one time or another, about as often: only many seeds tell their median. */
const manyJoins = { seeds: 400 };
const joinsOnly = { seeds: 400, whole: 0 };
/** The recording ended with the join. */
const justJoins = { ...joinsOnly, endsWhenJoined: true };

/**
 * What was recorded over latencies: files of scenarios/reference-latency, by their ids unless they say otherwise. `set` as with `--set`. `whole`: so many of the
 * seeds are simulated to the end, and the others until the cluster has formed; 50 by default.
 */
export const setUps = [
  { id: "in-phase-3", nodes: 3, title: "3 nodes, 10 ms apart, started together" },
  { id: "in-phase-9", nodes: 9, title: "9 nodes, 10 ms apart, started together" },
  { id: "in-phase-27", ...manyJoins, nodes: 27, title: "27 nodes, 10 ms apart, started together" },
  { id: "staggered-3", nodes: 3, title: "3 nodes, 10 ms apart, started within 2 s" },
  { id: "staggered-9", nodes: 9, title: "9 nodes, 10 ms apart, started within 2 s" },
  { id: "staggered-27", nodes: 27, title: "27 nodes, 10 ms apart, started within 2 s" },
  { id: "regions-9", nodes: 9, title: "9 nodes in three regions, started together" },
  { id: "regions-staggered-9", nodes: 9, title: "9 nodes in three regions, started within 2 s" },
  { id: "regions-27", nodes: 27, title: "27 nodes in three regions, started together" },
  { id: "in-phase-9-dilated", nodes: 9, title: "9 nodes, 10 ms apart, started together, slowed down" },
  { id: "in-phase-27-dilated", ...manyJoins, nodes: 27, title: "27 nodes, 10 ms apart, started together, slowed down" },
  { id: "staggered-27-dilated", nodes: 27, title: "27 nodes, 10 ms apart, started within 2 s, slowed down" },
  { id: "regions-27-dilated", nodes: 27, title: "27 nodes in three regions, started together, slowed down" },
  { id: "no-wait-9", nodes: 9, title: "9 nodes, clients that do not wait for the first reply" },
  { id: "no-markers-9", nodes: 9, title: "9 nodes, without repeated node descriptors" },
  { id: "neither-9", nodes: 9, title: "9 nodes, without both" },
  { id: "before-ratchet-9", nodes: 9, title: "9 nodes, senders that do not remember what they sent" },
  { id: "after-ratchet-9", nodes: 9, title: "9 nodes, the next commit, whose senders do" },
  { id: "no-wait-9-dilated", nodes: 9, title: "9 nodes, clients that do not wait, slowed down" },
  { id: "no-markers-9-dilated", nodes: 9, title: "9 nodes, without repeated descriptors, slowed down" },
  { id: "before-ratchet-9-dilated", nodes: 9, title: "9 nodes, senders that do not remember, slowed down" },
  { id: "after-ratchet-9-dilated", nodes: 9, title: "9 nodes, the next commit, slowed down" },
  {
    id: "staggered-9-dilated",
    ...joinsOnly,
    file: "in-phase-9-dilated",
    set: staggered,
    nodes: 9,
    title: "9 nodes, 10 ms apart, started within 2 s, slowed down",
  },
  {
    id: "no-wait-staggered-9-dilated",
    ...joinsOnly,
    file: "no-wait-9-dilated",
    set: staggered,
    nodes: 9,
    title: "9 nodes, clients that do not wait, started within 2 s, slowed down",
  },
  {
    id: "no-markers-staggered-9-dilated",
    ...joinsOnly,
    file: "no-markers-9-dilated",
    set: staggered,
    nodes: 9,
    title: "9 nodes, without repeated descriptors, started within 2 s, slowed down",
  },
  {
    id: "before-ratchet-staggered-9-dilated",
    ...joinsOnly,
    file: "before-ratchet-9-dilated",
    set: staggered,
    nodes: 9,
    title: "9 nodes, senders that do not remember, started within 2 s, slowed down",
  },
  {
    id: "after-ratchet-staggered-9-dilated",
    ...joinsOnly,
    file: "after-ratchet-9-dilated",
    set: staggered,
    nodes: 9,
    title: "9 nodes, the next commit, started within 2 s, slowed down",
  },
  {
    id: "in-phase-27-thirtyfold",
    ...manyJoins,
    whole: 20,
    file: "in-phase-27-dilated",
    set: [...slowedDown(30), "cluster.start.within=0.057 ms"],
    nodes: 27,
    title: "27 nodes, 10 ms apart, started together, slowed down 30 times",
  },
  {
    id: "staggered-9-thirtyfold",
    ...joinsOnly,
    file: "in-phase-9-dilated",
    set: [...slowedDown(30), ...staggered],
    nodes: 9,
    title: "9 nodes, 10 ms apart, started within 2 s, slowed down 30 times",
  },
  {
    id: "no-wait-staggered-9-thirtyfold",
    ...joinsOnly,
    file: "no-wait-9-dilated",
    set: [...slowedDown(30), ...staggered],
    nodes: 9,
    title: "9 nodes, clients that do not wait, started within 2 s, slowed down 30 times",
  },
  ...[
    { nodes: 16, times: 300, races: ["host.receiverFirst=1.3 %"] },
    { nodes: 27, times: 300, races: ["host.receiverFirst=1.3 %"] },
    // 148 of 14,903 streams, and 1,024 of 10,647 refused clients.
    { nodes: 50, times: 1000, races: ["host.receiverFirst=1 %", "host.refusedSends=10.6 %"] },
  ].map(({ nodes, times, races }) => ({
    id: `in-phase-${nodes}-slowest`,
    ...justJoins,
    file: "in-phase-27-dilated",
    set: [
      ...slowedDown(times),
      ...oneMachine(times),
      `cluster.nodes=${nodes}`,
      `cluster.start.within=${0.04 * nodes} ms`,
      "cluster.start.order=ids",
      ...races,
      longDescriptors,
    ],
    nodes,
    title: `${nodes} nodes, 10 ms apart, started together, slowed down ${times === 1000 ? "1,000" : times} times`,
  })),
  {
    id: "staggered-27-slowest",
    ...justJoins,
    file: "staggered-27-dilated",
    set: [...slowedDown(100), longDescriptors],
    nodes: 27,
    title: "27 nodes, 10 ms apart, started within 2 s, slowed down 100 times",
  },
];

/** How to simulate a set-up: its file, what is set in it, and whether joining is all. */
export function scenarioOf(id) {
  const { file = id, set = [], endsWhenJoined = false } = setUps.find((one) => one.id === id);
  return { file, set, endsWhenJoined };
}
