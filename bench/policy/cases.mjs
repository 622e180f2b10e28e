// @ts-check
// The cases of policy.mjs, each as changes to three-regions.yaml.

/**
 * @typedef {object} Case
 * @property {string[]} set As `--set`.
 * @property {[from: number, to: number]} window In seconds.
 * @property {number} until The length of a run, in seconds.
 * @property {number} seeds
 * @property {string[]} [regional] What turns the policy on, if not for all nodes.
 */

/** @type {(set: string[], own?: Partial<Case>) => Case} */
const variant = (set, own = {}) => ({ set, window: [20, 40], until: 41, seeds: 3, ...own });

/** @type {(fault: string, own?: Partial<Case>) => Case} */
const faulty = (fault, own = {}) => variant([`faults=[{ at: 20 s, ${fault} }]`], { until: 43, seeds: 10, ...own });

/** @type {(...groups: string[]) => string[]} */
const grouped = (...groups) => ["cluster.nodes=", "cluster.placement=", `cluster.groups=[${groups.join(", ")}]`];

/** @type {(site: string, nodes: number) => string} */
const group = (site, nodes) => `{ name: in-${site}, nodes: ${nodes}, site: ${site} }`;

const thirteen = ["network.sites=", "network.sites.rtt=scenarios/data/ibm-cloud-regions-rtt-2026-08.csv"];
const oneSite = ["cluster.placement=", "network.sites=", "network.sites.latency=0.25 ms"];
const cut = "for: 10 s, partition: [[europe], [east, west]]";

/** @type {Record<string, Case>} */
export const cases = {
  "three-regions": variant([], { seeds: 10 }),
  "thirteen-regions": variant(["cluster.nodes=195", ...thirteen], { window: [15, 25], until: 26 }),
  "one-site": variant(["cluster.nodes=100", ...oneSite], {
    window: [15, 25],
    until: 26,
    seeds: 10,
  }),
  killed: faulty("crash: { random: 10 % }"),
  "powered-off": faulty("powerOff: { random: 10 % }"),
  "roots-off": faulty("powerOff: [2, 3, 21, 22, 41, 42]"),
  "leaseholder-off": faulty("powerOff: 1", { window: [20, 45], until: 48 }),
  "region-cut-off": faulty(cut, { window: [20, 45], until: 48 }),
  "two-regions-apart": faulty("partition: [[east], [europe]]", { window: [20, 45], until: 48 }),
  loss: variant(["network.loss=1 %"], { until: 43, seeds: 10 }),
  "after-partition": faulty(cut, { window: [160, 180], until: 181 }),
  "cold-start": variant([], { window: [0, 10], until: 12 }),
  "half-upgraded": variant(grouped("{ name: a, nodes: 30, site: even }", "{ name: b, nodes: 30, site: even }"), {
    regional: ["cluster.groups.1.protocol.policy=regional"],
  }),
  "unequal-regions": variant(grouped(group("east", 1), group("west", 45), group("europe", 14))),
  "several-join-addresses": variant(["cluster.join={ nodes: [1, 21, 41] }"]),
  "no-locality": variant(["cluster.locality="]),
  churn: faulty("until: 40 s, churn: { every: 2 s, down: 5 s }", { until: 50, seeds: 3 }),
  "thirty-nodes": variant(["cluster.nodes=30"]),
  "small-regions": variant(["cluster.nodes=39", ...thirteen]),
  "regions-of-one": variant(["cluster.nodes=13", ...thirteen]),
  "low-ids-join-late": variant([
    ...grouped("{ name: late, nodes: 3, site: even, startDelay: 25 s }", "{ name: early, nodes: 57, site: even }"),
    "cluster.join={ nodes: [4] }",
  ]),
  "one-way-cut": faulty("partition: { from: 2, to: 1 }", { seeds: 3 }),
  "clock-ahead": faulty("clock: { node: 21, offset: 5 s }", { seeds: 3 }),
  "uplink-cut": variant([...oneSite, "faults=[{ at: 20 s, partition: [[1], [2]] }]"], { until: 43 }),
  "three-nodes": variant(["cluster.nodes=3"]),
};

/**
 * The overrides that run a case with the `shipped` or the `regional` policy.
 *
 * @type {(wanted: Case, policy: string) => string[]}
 */
export function settingsOf({ set, window: [from, to], until, regional = ["protocol.policy=regional"] }, policy) {
  return [
    ...set,
    `duration=${until}s`,
    `measure={ from: ${from}s, to: ${to}s }`,
    ...(policy === "shipped" ? [] : regional),
  ];
}
