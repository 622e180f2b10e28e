// @ts-check
// Usage: churn [--nodes 50] [--parts events,outages,rolling,root,writer,writes] [--of library,memberlist] [--seed 1] [--checkout DIR]
// What changes of membership and writes cost the library, the library with `regional`, and the model of memberlist's LAN
// preset. Simulated in three zones 1 ms apart (`root`: 20 ms). Wire bytes of the whole cluster, less idle traffic.
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { wholeNumber, words } from "./options.mjs";

const { values } = parseArgs({
  options: {
    nodes: { type: "string", default: "50" },
    parts: { type: "string", default: "events,outages,rolling,root,writer,writes" },
    of: { type: "string", default: "library,memberlist" },
    seed: { type: "string", default: "1" },
    checkout: { type: "string", default: resolve(import.meta.dirname, "..") },
  },
});
/** @type {typeof import("#built/index")} */
const { defineScenario, simulate } = await import(pathToFileURL(resolve(values.checkout, "dist/bundle/index.js")).href);

/** @typedef {{ protocol: string, nodes: number }} Subject */
/** @typedef {{ key: string, from: number, at: number }} Write 100 bytes, at that second. */
/** @typedef {{ writes?: Write[], late?: object[], latency?: string, faults?: object[], expect?: object }} Plan */

/** A simulation's clocks start here. */
const epoch = 1_530_000_000_000;
/** Seconds in which nothing happens in any plan. */
const idle = { from: 24, to: 30 };

/** @param {number} bytes */
const kB = (bytes) => `${(bytes / 1000).toLocaleString("en", { maximumFractionDigits: bytes < 1e5 ? 1 : 0 })} kB`;

/** Unlike a workload, it does not write again after a restart. @param {Write[]} writes @returns {import("#built/node/app/interface").App} */
const writing = (writes) => (node, host) => {
  // Like a workload's values, it does not compress.
  const noise = () => Uint8Array.from({ length: 100 }, () => 256 * host.random());
  for (const { key, from, at } of writes) {
    const wait = epoch + 1000 * at - host.now();
    if (from === node.id && wait > 1) host.after(wait, () => node.addInfo(key, noise()));
  }
};

/** @param {Subject} subject @param {number} seconds @param {Plan} plan */
function run({ protocol, nodes }, seconds, { writes = [], late = [], latency = "1 ms", ...more }) {
  const isLibrary = protocol !== "memberlist";
  const definition = {
    name: "churn",
    duration: `${seconds} s`,
    cluster: {
      groups: [{ name: "main", nodes, site: "round-robin" }, ...late],
      join: { first: 3 },
      start: { within: "2 s", order: "ids" },
      ...(isLibrary && { locality: "region={site}" }),
    },
    network: { sites: { names: ["a", "b", "c"], latency, within: "0.25 ms" } },
    protocol: isLibrary ? { policy: protocol === "regional" ? protocol : "shipped" } : { preset: "memberlist-lan" },
    workload: isLibrary
      ? [{ appKeys: ["w:*"] }]
      : writes.map((write) => ({ ...write, at: `${Math.round(1000 * write.at)} ms`, size: "100 B" })),
    ...more,
  };
  const scenario = defineScenario(/** @type {import("#built/index").ScenarioDefinition} */ (definition));
  const seed = wholeNumber("seed", values.seed);
  const { measurements } = simulate(scenario, { seed, ...(isLibrary && { app: writing(writes) }) });
  /** @param {number} from @param {number} to */
  const sum = (from, to) => measurements.bytes.perSecond.wire.slice(from, to).reduce((a, b) => a + b, 0);
  const idleRate = sum(idle.from, idle.to) / (idle.to - idle.from);
  /** @param {number} from @param {number} to */
  const cost = (from, to) => sum(from, to) - idleRate * (to - from);
  return { idleRate, cost, expected: (measurements.expected ?? []).map(({ value }) => value ?? Number.NaN) };
}

/** An expectation is the way to measure a part of a run. @param {number} from @param {number} to */
const t99Between = (from, to) => ({ from: `${from} s`, to: `${to} s`, keys: "w:*", max: "1 s" });

/** One a second, from nodes other than the seeds. @param {Subject} subject @param {number} start @returns {Write[]} */
const twelveWrites = ({ nodes }, start) =>
  Array.from({ length: 12 }, (_, i) => ({
    key: `w:${start + i}`,
    from: 4 + ((37 * i) % (nodes - 3)),
    at: start + i + 0.1,
  }));

/** @param {Subject} subject */
function events(subject) {
  const { nodes } = subject;
  const { idleRate, cost } = run(subject, 60, {
    late: [{ name: "late", nodes: 1, site: "a", startDelay: "30 s" }],
    faults: [
      { at: "36 s", stop: nodes, drain: "2 s" },
      { at: "42 s", crash: nodes - 1 },
    ],
  });
  const costs = { "cold start": cost(0, 12), join: cost(30, 36), goodbye: cost(36, 42), crash: cost(42, 60) };
  const texts = Object.entries(costs).map(([name, bytes]) => `${name} ${kB(bytes)}`);
  return [`idle ${Math.round(idleRate / nodes)} B/s per node`, ...texts].join("; ");
}

/** The seeds are the inner nodes of the tree. Each outage gets its own run, and is counted for 90 s. @param {Subject} subject */
function outages(subject) {
  const faults = {
    "seeds lose power in turn": { powerOff: [1, 2, 3], each: "12 s", restart: "20 s" },
    "seeds pause in turn": { pause: [1, 2, 3], each: "12 s", for: "8 s" },
    "seeds pause together": { pause: [1, 2, 3], for: "8 s" },
    partition: { partition: [["a"], ["b", "c"]], for: "30 s" },
  };
  return Object.entries(faults)
    .map(([name, fault]) => `${name} ${kB(run(subject, 120, { faults: [{ at: "30 s", ...fault }] }).cost(30, 120))}`)
    .join("; ");
}

/** A node every 5 s, from the last to the first. @param {Subject} subject */
function rolling(subject) {
  const stop = Array.from({ length: subject.nodes }, (_, index) => subject.nodes - index);
  const end = 42 + 5 * subject.nodes;
  return kB(
    run(subject, end, { faults: [{ at: "30 s", stop, each: "5 s", drain: "1 s", restart: "1 s" }] }).cost(30, end),
  );
}

/** The root is one of the three seeds, so all of them lose power in turn. @param {Subject} subject */
function root(subject) {
  const { expected } = run(subject, 120, {
    latency: "20 ms",
    writes: [...twelveWrites(subject, 30), ...twelveWrites(subject, 102)],
    faults: [{ at: "48 s", powerOff: [1, 2, 3], each: "12 s" }],
    expect: { "dissemination.t99.p50": [t99Between(30, 48), t99Between(102, 120)] },
  });
  const [before, after] = expected.map((time) => Math.round(time / 1e6));
  return `t99 ${before} ms before, ${after} ms after`;
}

/** A node writes 500 values, and restarts. @param {Subject} subject */
function writer(subject) {
  if (subject.protocol === "memberlist") return "not applicable";
  const { cost } = run(subject, 78, {
    writes: Array.from({ length: 500 }, (_, index) => ({ key: `w:${index}`, from: subject.nodes, at: 30 })),
    faults: [{ at: "54 s", stop: subject.nodes, drain: "1 s", restart: "1 s" }],
  });
  return `writes ${kB(cost(30, 54))}; restart ${kB(cost(54, 78))}`;
}

/** @param {Subject} subject */
function writes(subject) {
  const span = { from: "30 s", to: "48 s", max: "1 B" };
  const { cost, expected } = run(subject, 48, {
    // The first value of all starts the library's audits.
    writes: [{ key: "w:first", from: 1, at: 1 }, ...twelveWrites(subject, 30)],
    expect: { "dissemination.t99.p50": t99Between(30, 48), "bytes.total": span, "bytes.crossSite": span },
  });
  const [t99 = 0, total = 0, crossSite = 0] = expected;
  const each = cost(30, 48) / 12;
  return `${kB(each)} each, about ${kB((each * crossSite) / total)} across zones; t99 ${Math.round(t99 / 1e6)} ms`;
}

const parts = { events, outages, rolling, root, writer, writes };
const chosen = words("parts", values.parts, Object.keys(parts));
for (const nodes of values.nodes.split(",").map((text) => wholeNumber("nodes", text))) {
  for (const [name, part] of Object.entries(parts).filter(([name]) => chosen.includes(name)))
    for (const protocol of words("of", values.of, ["library", "regional", "memberlist"]))
      console.log(`${protocol}, ${nodes} nodes, ${name}: ${part({ protocol, nodes })}`);
}
