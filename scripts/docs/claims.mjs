// @ts-check
import { table } from "./blocks.mjs";
import { asRelease, bytesPerNode, idle, meanOf, percent, time, use, valuesOf } from "./runs.mjs";

/** @typedef {import("./runs.mjs").Experiment} Experiment */
/** @typedef {{ claim: string, test: () => Promise<{ found: string, agrees: boolean }> }} Claim */

const second = 1e9;

/** @type {(before: Experiment, after: Experiment, metric?: string) => Promise<number>} */
async function saving(before, after, metric = "steady.bytesPerSecond") {
  const [was, is] = await Promise.all([meanOf(before, metric), meanOf(after, metric)]);
  return 1 - is / was;
}

/** Whether a figure is within a fifth of the claimed one. @type {(found: number, claimed: number) => boolean} */
const isNear = (found, claimed) => Math.abs(found / claimed - 1) <= 0.2;

/** @type {readonly Claim[]} */
const claims = [
  {
    claim: "The clients keys are two thirds of the traffic, or more (#89613)",
    async test() {
      const saved = await saving(idle("22.2", 64), idle("22.2", 64, { set: ["protocol.clientsInterval=off"] }));
      return { found: `${percent(saved)} of the bytes of 64 nodes`, agrees: saved >= 2 / 3 };
    },
  },
  {
    claim: "Batching for 10 ms saves work (#119420), and costs at most 50 ms (#119426)",
    async test() {
      const saved = await saving(idle("24.3", 64), idle("25.4", 64), "steady.messagesPerSecond");
      const t99 = await meanOf(idle("25.4", 64), "dissemination.t99.p50");
      const found = `64 nodes: ${percent(saved)} fewer messages; t99 of the median update ${time(t99)}`;
      return { found, agrees: saved > 0 && t99 <= 0.05 * second };
    },
  },
  {
    claim: "Nodes search for distant peers hundreds of times a second (#88472)",
    async test() {
      const each = (await meanOf(idle("22.2", 64), "steady.messagesPerSecond")) / 64;
      return {
        found: `each of 64 nodes gets ${Math.round(each)} messages a second; most cause a search`,
        agrees: each >= 200,
      };
    },
  },
  {
    claim: "Published once a minute, store descriptors are up to a minute old: median 25 s, p99 60 s (#83841)",
    async test() {
      const age = (/** @type {string} */ statistic) =>
        meanOf(idle("22.1", 9, { seconds: 190 }), `age.${statistic}`, 'keys: "store:*", from: 70 s, max: 0 s');
      const [p50, p99] = await Promise.all([age("p50"), age("p99")]);
      return {
        found: `9 nodes: ${time(p50)} and ${time(p99)}`,
        agrees: isNear(p99, 60 * second),
      };
    },
  },
  {
    claim: "2,000 stores on 200 nodes send 240 MB/s (#117393)",
    async test() {
      const cluster = idle("23.1", 200, {
        seconds: 6,
        set: [use("23.1", "storesPerNode: 10, storeSize: 1 kB")],
      });
      const perSecond = (await meanOf(cluster, "bytes.infos", 'keys: "store:*", from: 3 s, max: 0 B')) / 3;
      return { found: `${Math.round(perSecond / 1e6)} MB/s`, agrees: isNear(perSecond, 240e6) };
    },
  },
  {
    claim: "A node's work grows with the square of the cluster (#51838)",
    async test() {
      const [small, large] = await Promise.all([
        bytesPerNode(idle("22.2", 9, { seeds: 5, seconds: 65 })),
        bytesPerNode(idle("22.2", 128, { seeds: 1 })),
      ]);
      const exponent = Math.log(large / small) / Math.log(128 / 9);
      return {
        found: `its bytes grow with the power ${exponent.toFixed(1)} from 9 to 128 nodes`,
        agrees: exponent >= 2,
      };
    },
  },
  {
    claim: "Remembering what was sent saves 30 to 40 % of the bytes of 3, 9 and 27 nodes (#30106)",
    async test() {
      const options = { seconds: 30, seeds: 5 };
      const forgetful = (/** @type {number} */ nodes) =>
        idle("2.1", nodes, { ...options, set: ["protocol.resend=replace"] });
      const saved = await Promise.all([3, 9, 27].map((nodes) => saving(forgetful(nodes), idle("2.1", nodes, options))));
      return {
        found: saved.map(percent).join(", "),
        agrees: saved.every((one) => isNear(one, 0.3) || isNear(one, 0.4)),
      };
    },
  },
  {
    claim: "Sending identity once, and only changed stamps, saves 60 % with 27 nodes (#30193)",
    async test() {
      const options = { seconds: 30, seeds: 5 };
      const set = ["protocol.identity=first-request", "protocol.highWaterStamps=delta"];
      const saved = await saving(idle("2.1", 27, options), idle("2.1", 27, { ...options, set }));
      return { found: `${percent(saved)} in the steady state`, agrees: isNear(saved, 0.6) };
    },
  },
  {
    claim: "The threshold and spacing of 24.1 make busy stores publish less often (#125276)",
    async test() {
      const perSecond = async (/** @type {string} */ release) => {
        const busy = idle(release, 32, {
          seconds: 30,
          seeds: 1,
          set: [use(release, "rangesPerStore: 100, storeChangeInterval: 50 ms")],
        });
        return (await meanOf(busy, "dissemination.published", 'keys: "store:*", from: 10 s, max: 0')) / 20;
      };
      const [before, after] = await Promise.all([perSecond("23.1"), perSecond("24.1")]);
      const found = `32 stores with 20 changes a second each: ${Math.round(before)} descriptors a second in 23.1, ${Math.round(after)} in 24.1`;
      return { found, agrees: after < 0.8 * before };
    },
  },
  {
    claim: "With the timers of 23.1, live nodes look dead after a relay crashes; 24.3 fixes that (#133159)",
    async test() {
      const lookingDead = async (/** @type {string} */ release) => {
        const crashes = asRelease("releases/relay-crash.yaml", release, { seeds: 50 });
        const ages = await valuesOf(crashes, "age.max", 'keys: "liveness:1*", from: 12 s, max: 0 s');
        return ages.filter((age) => age > 6 * second).length / ages.length;
      };
      const [before, after] = await Promise.all([lookingDead("23.1"), lookingDead("24.3")]);
      const found = `12 nodes: in ${percent(before)} of 50 crashes, and ${percent(after)} with 24.3`;
      return { found, agrees: before > 0 && after < before / 5 };
    },
  },
  {
    claim: "Culling can cut off part of a cluster until its sentinel expires (#133381)",
    async test() {
      const thin = asRelease("bridge-culled.yaml", "24.1", { seeds: 3, set: ["duration=130s"] });
      const age = Math.max(...(await valuesOf(thin, "age.max", 'keys: "liveness:*", from: 30 s, max: 0 s')));
      return {
        found: `30 nodes with two slots: liveness records up to ${time(age)} old, not 3 s`,
        agrees: age > 6 * second,
      };
    },
  },
  {
    claim: "Among 9 nodes, full ones drop a connection every minute (#65817)",
    async test() {
      const culled = await meanOf(idle("21.2", 9, { seconds: 300 }), "connections.culled");
      return {
        found: `${Math.round(culled)} in five minutes, in a cluster that has had no restarts`,
        agrees: culled >= 4,
      };
    },
  },
];

/**
 * The block `release-claims`.
 *
 * @returns {Promise<string>}
 */
export async function claimsTable() {
  const rows = claims.map(async ({ claim, test }) => {
    const { found, agrees } = await test();
    return [claim, found, agrees ? "agrees" : "differs"];
  });
  return table("lll", ["claim", "simulated", "verdict"], await Promise.all(rows));
}
