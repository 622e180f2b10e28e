// @ts-check
import { bytesPerNode, commandOf, idle, meanOf, percent, rate, time, use } from "./runs.mjs";

/** @typedef {import("./runs.mjs").Experiment} Experiment */
/** @typedef {{ question: string, answer: string, first: Experiment }} Answer */

/**
 * The block `release-questions`.
 *
 * @returns {Promise<string>}
 */
export async function answers() {
  const all = await Promise.all([delay(), disks(), removedNodes(), callbacks(), regions(), compression(), schema()]);
  return all
    .map(({ question, answer, first }) => `**${question}** ${answer}\n\n\`\`\`sh\n${commandOf(first)}\n\`\`\``)
    .join("\n\n");
}

const threeRegions = "network.sites={ names: [west, middle, east], latency: 40 ms, within: 0.5 ms }";

/** @type {(experiment: Experiment) => Promise<string>} */
const t99 = async (experiment) => time(await meanOf(experiment, "dissemination.t99.p50"));

/** @returns {Promise<Answer>} */
async function delay() {
  const options = { seconds: 65, seeds: 5 };
  const first = idle("25.4", 9, options);
  const others = [idle("24.3", 9, options), idle("25.4", 9, { ...options, set: [threeRegions] })];
  const [batched, before, apart] = await Promise.all([first, ...others].map(t99));
  const answer = `With 9 nodes of 25.4 in one data centre, the median update takes ${batched}; before batching it took ${before}. Over three regions 40 ms apart it takes ${apart}.`;
  return { question: "How soon do all nodes know of a change?", answer, first };
}

/** @returns {Promise<Answer>} */
async function disks() {
  const every = (/** @type {string} */ interval) =>
    idle("25.4", 40, {
      seconds: 35,
      set: [use("25.4", `storesPerNode: 10, storeSize: 1 kB, storeInterval: ${interval}`)],
    });
  const [often, seldom] = await Promise.all([bytesPerNode(every("10 s")), bytesPerNode(every("30 s"))]);
  const answer = `With ten stores each, 40 nodes send ${rate(often)} per node, or ${rate(seldom)} if stores publish every 30 s.`;
  return { question: "What do many disks cost?", answer, first: every("10 s") };
}

/** @returns {Promise<Answer>} */
async function removedNodes() {
  const after = (/** @type {string} */ release, /** @type {number} */ removed) =>
    idle(release, 30, { set: [use(release, `removedNodes: ${removed}`)] });
  const runs = [after("23.1", 100), after("23.1", 0), after("24.3", 100), after("24.3", 0)];
  const [full, fullWithout, delta, deltaWithout] = (await Promise.all(runs.map(bytesPerNode))).map(rate);
  const answer = `Up to 24.2 their stamps travel in every message: after 100 removals, each of 30 nodes sends ${full} instead of ${fullWithout}. With 24.3 it is ${delta} against ${deltaWithout}.`;
  return { question: "Do removed nodes still cost anything?", answer, first: after("23.1", 100) };
}

/** @returns {Promise<Answer>} */
async function callbacks() {
  const taking = (/** @type {number} */ ms) => ({
    file: "scenarios/releases/slow-callbacks.yaml",
    set: [`host.callbacks.0.duration=${ms}ms`],
    seeds: 1,
  });
  const waits = await Promise.all([60, 70].map((ms) => meanOf(taking(ms), "callbackQueue.wait.max")));
  const [below, above] = waits.map(time);
  const answer = `Less than the renewal interval divided by the cluster size: 3 s / 48 nodes is 62 ms. At 60 ms a record waits up to ${below}; at 70 ms ${above} after 40 s, and the queue keeps growing (#157089).`;
  return { question: "How long may a liveness callback take?", answer, first: taking(60) };
}

/** @returns {Promise<Answer>} */
async function regions() {
  const joining = (/** @type {string} */ join) =>
    idle("25.4", 12, { seeds: 8, seconds: 30, set: [threeRegions, `cluster.join=${join}`] });
  const first = joining("{ lists: { west: [1], middle: [5], east: [9], 5: [1], 9: [1] } }");
  const crossing = async (/** @type {Experiment} */ one) => rate(await meanOf(one, "steady.crossSiteBytesPerSecond"));
  const central = joining("first");
  const [local, any, localTime, anyTime] = await Promise.all([
    crossing(first),
    crossing(central),
    t99(first),
    t99(central),
  ]);
  const answer = `No release chooses peers by distance. If 12 nodes in three regions each join through their own region, ${local} cross regions and t99 is ${localTime}; if all join through node 1, ${any} and ${anyTime}.`;
  return { question: "Can join lists keep gossip within regions?", answer, first };
}

/** @returns {Promise<Answer>} */
async function compression() {
  const using = (/** @type {string} */ release, /** @type {string} */ kind) =>
    idle(release, 27, { set: [`network.transport={ kind: grpc, compression: ${kind} }`] });
  const runs = [using("25.4", "snappy"), using("25.4", "none"), using("24.1", "snappy"), using("24.1", "none")];
  const wire = await Promise.all(runs.map((one) => meanOf(one, "steady.wirePerSecond")));
  const [snappy, none, snappyBefore, noneBefore] = wire.map(rate);
  const answer = `27 nodes of 25.4 put ${snappy} on the wire with snappy, and ${none} without: its framing adds to every message. With the full stamps of 24.1 it is ${snappyBefore} against ${noneBefore}.`;
  return { question: "What does compression save?", answer, first: using("25.4", "snappy") };
}

/** @returns {Promise<Answer>} */
async function schema() {
  const first = { file: "scenarios/replay.yaml", set: [], seeds: 1 };
  const [config, all] = await Promise.all([
    meanOf(first, "bytes.infos", "keys: system-db, max: 0 B"),
    meanOf(first, "bytes.total"),
  ]);
  const answer = `Up to 21.2 each one sends the whole system configuration to every node: ${percent(config / all)} of all bytes in a made-up migration of twenty tables.`;
  return { question: "What do schema changes cost?", answer, first };
}
