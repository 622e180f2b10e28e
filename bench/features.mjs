// @ts-check
// npm run bench -- features [PATTERN] [--seed 1] [--nodes 20] [--grow nodes|keys|rounds] [--against CHECKOUT] [--check]
// Times every feature through every interface, at a usual size and at ten times that, and prints the worst first.
// `--against` also times another built checkout at the larger size. `--check` fails if a row grows too fast.
// A shared machine's pace drifts by a factor of two, so all that a row compares runs at once, the plain run included.
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs, promisify } from "node:util";
import { table } from "../scripts/docs/blocks.mjs";
import { inputFiles, plainCommand, plainScenario, rowsOf } from "./features/rows.mjs";
import { wholeNumber, words } from "./options.mjs";
import { repository } from "./whole-run.mjs";

/** @typedef {import("./features/rows.mjs").Size} Size */
/** @typedef {{ cpu: number, mebibytes: number, runs: number, deliveries: number | undefined, fingerprint: string | undefined }} Cost */
/** @typedef {{ name: string, small: Cost, large: Cost, plain: Cost, other: Cost | null }} Measured */

/** How much dearer a delivery may be at the larger size. */
const mostGrowth = 1.5;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", default: "1" },
    nodes: { type: "string", default: "20" },
    grow: { type: "string", default: "nodes" },
    against: { type: "string" },
    check: { type: "boolean", default: false },
  },
});
const grown = /** @type {"nodes" | "keys" | "rounds"} */ (words("grow", options.grow, ["nodes", "keys", "rounds"])[0]);
const usual = {
  nodes: wholeNumber("nodes", options.nodes),
  keys: 1,
  rounds: 3,
  seed: wholeNumber("seed", options.seed),
};
const tenfold = { ...usual, [grown]: 10 * usual[grown] };
const pattern = new RegExp(positionals.join("|"));
const names = rowsOf(plainScenario(usual))
  .map(({ name }) => name)
  .filter((name) => name === "plain" || pattern.test(name));

/** @type {Measured[]} */
const measured = [];
for (const name of names) {
  const [small, large, plain, other] = await Promise.all([
    costOf(name, usual, repository),
    costOf(name, tenfold, repository),
    costOf("plain", tenfold, repository),
    // The other checkout may lack the feature.
    options.against === undefined ? null : costOf(name, tenfold, resolve(options.against)).catch(() => null),
  ]);
  console.error(`${name}: ${small.cpu.toFixed(1)} s and ${large.cpu.toFixed(1)} s, beside ${plain.cpu.toFixed(1)} s`);
  measured.push({ name, small, large, plain, other });
}
report(measured);

/** @type {(name: string, size: Size, checkout: string) => Promise<Cost>} */
async function costOf(name, size, checkout) {
  const plain = plainScenario(size);
  const { command = plainCommand, fields, runs = 1, after } = rowsOf(plain).find((row) => row.name === name) ?? {};
  const cwd = mkdtempSync(join(tmpdir(), "gossipsim-bench-"));
  const env = { ...process.env, GOSSIPSIM_CACHE: after === undefined ? "off" : "cache" };
  const execute = async (/** @type {string} */ line) => {
    const [first = "", ...rest] = line.split(" ");
    const program =
      first === "api"
        ? [join(import.meta.dirname, "features/api.mjs"), checkout]
        : [join(checkout, "dist/bundle/gossipsim.js"), first];
    const args = ["--require", join(import.meta.dirname, "print-usage.cjs"), ...program, ...rest];
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { cwd, env, maxBuffer: 2 ** 30 });
    return { stdout, usage: JSON.parse(stderr.trim().split("\n").at(-1) ?? "") };
  };
  try {
    const files = { ...inputFiles(size), "s.yaml": JSON.stringify({ ...plain, ...fields }) };
    for (const [file, text] of Object.entries(files)) writeFileSync(join(cwd, file), text);
    if (after !== undefined) await execute(after);
    const { stdout, usage } = await execute(command);
    const [run] = command === plainCommand ? JSON.parse(stdout).runs : [];
    return { ...usage, runs, deliveries: run?.metrics["dissemination.deliveries"], fingerprint: run?.fingerprint };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** @type {(all: readonly Measured[]) => void} */
function report(all) {
  const smallPlain = all[0]?.small;
  /** Seconds for a delivery. A row that prints no report has the plain scenario's deliveries in each of its runs. */
  const each = (/** @type {Cost} */ { cpu, runs, deliveries }, /** @type {Cost | undefined} */ plain) =>
    cpu / runs / (deliveries ?? plain?.deliveries ?? 0);
  const rows = all
    .map((row) => ({
      ...row,
      ratio: each(row.large, row.plain) / each(row.plain, row.plain),
      growth: each(row.large, row.plain) / each(row.small, smallPlain),
    }))
    .sort((a, b) => b.ratio - a.ratio);
  const cells = rows.map(({ name, small, large, other, ratio, growth }) => [
    name,
    ...[small, large].flatMap(({ cpu, mebibytes }) => [`${cpu.toFixed(1)} s`, `${mebibytes.toFixed(0)} MiB`]),
    ratio.toFixed(1),
    growth.toFixed(2),
    ...(other === null
      ? []
      : [
          `${other.cpu.toFixed(1)} s`,
          (large.cpu / other.cpu).toFixed(2) + (large.fingerprint === other.fingerprint ? "" : " (other events)"),
        ]),
  ]);
  const head = ["feature", "usual", "memory", `10 × ${grown}`, "memory", "× plain", "growth"];
  if (options.against !== undefined) head.push("other", "this / other");
  console.log(table(`l${"r".repeat(head.length - 1)}`, head, cells));
  const grows = rows.filter(({ growth }) => growth > mostGrowth).map(({ name }) => name);
  if (grows.length > 0) console.log(`\nA delivery gets over ${mostGrowth} times as dear in: ${grows.join("; ")}`);
  if (grows.length > 0 && options.check) process.exitCode = 1;
}
