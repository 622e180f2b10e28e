// npm run bench -- gossip [--nodes 100,300,1000] [--processors free,busy] [--rounds 3] [--check]
// What a run of the real gossip core costs: a cold start and 60 s of the full background traffic of v2.1 in one site at 0.5 ms, stamps in full; with
// simulated processors that take no time (free) and that take what they do by default (busy), which makes nodes send a multiple.
// With --check small clusters for a few seconds, judged by ratios within this run alone.
import { parseArgs } from "node:util";
import { median, runCase, runNode } from "./gossip/run-case.mjs";
import { wholeNumber, words } from "./options.mjs";

const { values: options } = parseArgs({
  options: {
    nodes: { type: "string", default: "100,300" },
    processors: { type: "string", default: "free,busy" },
    seconds: { type: "string", default: "60" },
    rounds: { type: "string", default: "3" },
    check: { type: "boolean", default: false },
  },
});
/** A third more than was measured when this was written, among other work and without it (5.0 to 5.4); a core half as fast had 9. */
const mostEvents = 7;
const mostGrowth = 2.5;

if (options.check) check();
else table();

function table() {
  const rounds = wholeNumber("rounds", options.rounds);
  const seconds = wholeNumber("seconds", options.seconds);
  const sizes = options.nodes.split(",").map((nodes) => wholeNumber("nodes", nodes));
  const kinds = words("processors", options.processors, ["free", "busy"]);
  for (const processors of kinds) {
    const join = repeat(rounds, () => runCase("join", 100, 10, processors));
    console.log(
      `100 nodes until all know all, ${processors} processors: ${median(join, "cpu").toFixed(2)} s of processor time ` +
        `(${range(join, "cpu")}), ${median(join, "wall").toFixed(2)} s of wall time (${range(join, "wall")})`,
    );
  }
  console.log(
    "\nnodes processors    virtual s / cpu s (lowest to highest)      messages   us / message   us / info received   peak MiB",
  );
  for (const nodes of sizes) {
    for (const processors of kinds)
      printRow(nodes, processors, () => runCase("full", nodes, seconds, processors), rounds);
  }
}

function printRow(nodes, processors, runOnce, rounds) {
  // What takes longer than any disturbance is not repeated.
  const first = runOnce();
  const runs = first.wall > 30 ? [first] : [first, ...repeat(rounds - 1, runOnce)];
  const speeds = runs.map(({ virtual, cpu }) => ({ speed: virtual / cpu }));
  const [{ messages, received }] = runs;
  const cpu = median(runs, "cpu");
  const columns = [
    String(nodes).padStart(5),
    processors.padStart(10),
    `${digits(median(speeds, "speed"))} (${range(speeds, "speed")})`.padStart(40),
    messages.toLocaleString("en").padStart(13),
    digits((cpu * 1e6) / messages).padStart(14),
    digits((cpu * 1e6) / received).padStart(20),
    median(runs, "mebibytes").toFixed(0).padStart(10),
  ];
  console.log(columns.join(" "));
}

/**
 * A message costs as much as so many events of the naive engine (one closure each in a binary heap), measured in turn with it; and what it costs
 * hardly grows with the cluster.
 */
function check() {
  const rounds = repeat(3, () => ({
    event: naiveEvent(),
    small: costOfMessage(runCase("full", 30, 400)),
    large: costOfMessage(runCase("full", 90, 20)),
  }));
  const best = (key) => Math.min(...rounds.map((round) => round[key]));
  const verdicts = [
    { what: "a message among 30 nodes / a naive event", ratio: best("small") / best("event"), most: mostEvents },
    { what: "a message among 90 nodes / among 30", ratio: best("large") / best("small"), most: mostGrowth },
  ];
  for (const { what, ratio, most } of verdicts) {
    const kept = ratio <= most;
    if (!kept) process.exitCode = 1;
    console.log(`${kept ? "kept" : "NOT KEPT"}: ${what} is ${ratio.toFixed(2)}, at most ${most}`);
  }
}

function costOfMessage({ wall, messages }) {
  return wall / messages;
}

/** Seconds that one event takes. */
function naiveEvent() {
  const { events, seconds } = runNode("../engine/naive.mjs", "phold", 1024, 2_000_000);
  return seconds / events;
}

function repeat(count, action) {
  return Array.from({ length: count }, action);
}

function range(runs, key) {
  const values = runs.map((run) => run[key]);
  return `${digits(Math.min(...values))} to ${digits(Math.max(...values))}`;
}

function digits(value) {
  return value >= 100 ? value.toFixed(0) : value.toPrecision(3);
}
