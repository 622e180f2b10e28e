// The headline of a run against what its nodes log. The judge shares no code with the probes and reads no trace. Its logs
// come from a run twice as long, so it also shows whether the shorter one guessed at its end. Times are in milliseconds.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import seedrandom from "seedrandom";
import { describe, expect, test } from "vitest";
import { folderWith, repository } from "../../cli/support.ts";
import { run } from "../../package/support.ts";
import { isRelease, sampleSeeds } from "../../tier.ts";

const end = 20_000;
const faultKinds = ["split", "healed", "crash", "restart", "pause", "degrade"];

function worldOf(kind: string, seed: number) {
  const random = seedrandom(`${kind} ${seed}`);
  const pick = (...values) => values[Math.floor(random() * values.length)];
  const [nodes, every, ttl, key] = [pick(4, 5, 7), pick(250, 330, 500), pick(0, 0, 1130, 37), pick("numbered", "same")];
  const [victim, at] = [pick(1, 2, 3), 8000 + Math.floor(random() * 1000)];
  const others = Array.from({ length: nodes }, (_, index) => index + 1).filter((id) => id !== victim);
  const faultKind = faultKinds[seed % faultKinds.length];
  const fault = {
    split: { partition: [[victim], others] },
    healed: { partition: [[victim], others], for: "2 s" },
    crash: { crash: victim },
    restart: { crash: victim, restart: "1 s" },
    pause: { pause: victim, for: "2 s" },
    degrade: { degrade: { nodes: victim, loss: "40 %" }, for: "3 s" },
  }[faultKind];
  const item = { key: key === "same" ? "m:{node}" : "m:{node}:{seq}", from: "all", at: "5 s", size: "32 B" };
  // On a busy processor, a subscriber would be called a little after its value became readable.
  const host = { processing: { message: "0 s", info: "0 s", wakeUp: "0 s", wakeDelay: "0 s" } };
  const code =
    kind === "application"
      ? { workload: [{ module: "./code.mjs", options: { key, every, ttl, end } }], host }
      : {
          protocol: { [kind]: "./code.mjs" },
          workload: [{ ...item, every: `${every} ms`, phase: "random", ...(ttl > 0 && { ttl: `${ttl} ms` }) }],
        };
  const network = { sites: { latency: pick("5 ms", "15 ms", "25 ms") }, loss: pick("0 %", "3 %") };
  return {
    scenario: { name: "judged", seed, cluster: { nodes }, network, ...code, faults: [{ ...fault, at: `${at} ms` }] },
    nodes,
    // A subscriber gets only what it can read, which is more exact than its clock.
    hidesExpired: kind === "application",
    ttl: ttl || Number.POSITIVE_INFINITY,
    outage: "crash" in fault ? { node: victim, at, returns: faultKind === "restart" } : null,
  };
}

function judge(lines, { nodes, ttl, outage, hidesExpired }, deadline: number) {
  const writes = lines.filter(({ event }) => event === "wrote");
  const writtenAt = new Map(writes.map(({ id, at }) => [id, at]));
  const counted = writes.filter(({ at }) => at <= end);
  const outcomes = counted.map((update) => {
    const copies = lines.filter(
      ({ key, id, at }) =>
        key === update.key &&
        writtenAt.get(id) >= update.at &&
        (at < update.at + ttl || (hidesExpired && id === update.id)),
    );
    const outcome = { done: 0, missed: 0, time: 0 };
    for (let node = 1; node <= nodes; node++) {
      if (node === update.node) continue;
      const isVictim = node === outage?.node;
      const isBeforeReturn = isVictim && (!outage.returns || update.at < outage.at + 1000);
      const downAt = isBeforeReturn ? outage.at : Number.POSITIVE_INFINITY;
      const isCurrent = update.at + ttl > end && counted.findLast(({ key }) => key === update.key) === update;
      const isOwedAgain = isBeforeReturn && outage.returns && isCurrent;
      if (update.at < downAt) {
        const got = copies.find((copy) => copy.node === node && copy.at < downAt);
        if (got) outcome.done++;
        else if (!isOwedAgain && downAt - update.at > Math.min(deadline, ttl)) outcome.missed++;
        outcome.time = Math.max(outcome.time, (got?.at ?? downAt) - update.at);
      }
      if (!isOwedAgain) continue;
      // A delivery counts once, even if the node has to get the update again after its restart.
      const own = copies.filter((copy) => copy.node === node);
      if (own.length === 0) outcome.missed++;
      else if (own.every((copy) => copy.at > downAt)) outcome.done++;
    }
    return outcome;
  });
  const total = (name) => outcomes.reduce((sum, outcome) => sum + outcome[name], 0);
  const times = outcomes.map(({ missed, time }) => (missed ? Number.POSITIVE_INFINITY : time)).sort((a, b) => a - b);
  return { published: counted.length, done: total("done"), missed: total("missed"), times };
}

/** The module loses an update that is overdue at a node before its crash, and owed again after its restart. */
const lostAcrossRestart = 1432257;
/** Three of the application's nodes get a newer value 0.4 ms before the one that they missed expires. */
const justInTime = 20538094;
const seeds = [...new Set([...sampleSeeds(isRelease ? 30 : 2), lostAcrossRestart, justInTime])];

describe.each(["application", "module", "program"])("the logs of the %s agree with the headline", (kind) => {
  test.each(seeds)("seed %i", async (seed) => {
    const world = worldOf(kind, seed);
    const folder = folderWith({
      "code.mjs": readFileSync(new URL(`${kind}.mjs`, import.meta.url), "utf8"),
      "s.yaml": JSON.stringify({ ...world.scenario, duration: `${end} ms` }),
    });
    const simulate = async (...more: string[]) => {
      const program = join(repository, "dist/bundle/gossipsim.js");
      const command = [program, "run", "s.yaml", "--allow-code", "--no-charts", "--no-html"];
      const { code, out, err } = await run(folder, "node", [...command, ...more]);
      expect(code, err.slice(-500)).toBe(0);
      return out + err;
    };
    const logged = (await simulate("--set", `duration=${2 * end}ms`))
      .match(/\{"event".*\}/g)
      .map((line) => JSON.parse(line));
    // Wall clocks start at a whole hour.
    const lines = logged.map((line) => ({ ...line, at: line.at % 3_600_000 }));
    await simulate();
    const [{ metrics, censored = [], measurements }] = JSON.parse(
      readFileSync(join(folder, "reports/judged/report.json"), "utf8"),
    ).runs;
    const { published, account } = measurements.dissemination;
    // An application's log cannot tell whether a copy in the millisecond of an expiry came before it or after it.
    const ttls = kind === "application" ? [world.ttl, world.ttl + 0.5] : [world.ttl];
    const readings = ttls.map((ttl) => judge(lines, { ...world, ttl }, account.deadline / 1e6));
    const { times, ...counts } = readings.find(({ done }) => done === account.done) ?? readings[0];
    const about = JSON.stringify(world.scenario);
    expect(counts.published).toBeGreaterThan(50);
    expect({ published, ...account }, about).toMatchObject({ ...counts, underWay: 0 });
    expect(metrics["dissemination.delivered"]).toBe(counts.done / (counts.done + counts.missed));
    for (const percent of [50, 90, 99]) {
      const [name, time] = [`dissemination.t99.p${percent}`, times[Math.ceil((percent * times.length) / 100) - 1]];
      expect(censored.includes(name), about).toBe(time === Number.POSITIVE_INFINITY);
      // An application's clock has whole milliseconds.
      if (Number.isFinite(time)) expect(Math.abs(metrics[name] / 1e6 - time), about).toBeLessThan(1.1);
    }
  });
});
