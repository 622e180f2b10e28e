// npm run bench -- compare ../other-checkout [--rounds 3] -- run scenarios/hundreds.yaml --no-charts
// Processor time and peak memory of one command line, with the program of another checkout (after `npm ci` there) and with this one.
//
// On a shared machine, two runs one after the other differ by a fifth. Here both run at the same time on one core, so that they meet the same disturbances: equal
// programs then differ by 1 to 3 %. They also share the caches, so only the ratio counts. This needs `taskset` (Linux); --in-turn runs them one after the other.
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs, promisify } from "node:util";
import { median } from "./gossip/run-case.mjs";
import { wholeNumber } from "./options.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: "string", default: "3" },
    core: { type: "string", default: "0" },
    "exit-code": { type: "string", default: "0" },
    "in-turn": { type: "boolean", default: false },
  },
});
const [other, ...command] = positionals;
if (command.length === 0)
  fail("usage: npm run bench -- compare CHECKOUT [--rounds N] [--core N] [--exit-code N] [--in-turn] -- COMMAND …");
const programs = [other, fileURLToPath(new URL("..", import.meta.url))].map((root) =>
  resolve(root, "dist/bundle/gossipsim.js"),
);
for (const program of programs) if (!existsSync(program)) fail(`${program} is missing: run npm ci in its checkout`);

const rounds = [];
for (let left = wholeNumber("rounds", options.rounds); left > 0; left--) {
  const [before, after] = options["in-turn"]
    ? [await measure(programs[0]), await measure(programs[1])]
    : await Promise.all(programs.map(measure));
  rounds.push({ before, after, ratio: after.cpu / before.cpu });
}
for (const [name, side] of [
  ["other", "before"],
  ["this", "after"],
]) {
  const runs = rounds.map((round) => round[side]);
  const [cpu, wall] = ["cpu", "wall"].map((key) => median(runs, key).toFixed(2));
  console.log(
    `${name.padEnd(5)} ${cpu} s of processor time, ${wall} s of wall time, ${median(runs, "mebibytes").toFixed(0)} MiB`,
  );
}
console.log(
  `this / other: ${median(rounds, "ratio").toFixed(2)} (${rounds.map(({ ratio }) => ratio.toFixed(2)).join(", ")})`,
);
if (rounds.some(({ before, after }) => before.fingerprints !== after.fingerprints)) {
  console.log("the fingerprints differ");
  process.exitCode = 1;
}

async function measure(program) {
  const folder = mkdtempSync(join(tmpdir(), "gossipsim-compare-"));
  const [file, ...parameters] = [
    ...(options["in-turn"] ? [] : ["taskset", "-c", options.core]),
    ...[process.execPath, "--require", fileURLToPath(new URL("print-usage.cjs", import.meta.url)), program, ...command],
    ...(command[0] === "run" ? ["--out", folder] : []),
  ];
  const { fingerprints, stderr } = await promisify(execFile)(file, parameters, {
    env: { ...process.env, GOSSIPSIM_CACHE: "off" },
  })
    .catch((error) => (error.code === Number(options["exit-code"]) ? error : Promise.reject(error)))
    .then(({ stderr }) => ({ stderr, fingerprints: fingerprintsIn(folder) }))
    .finally(() => rmSync(folder, { recursive: true, force: true }))
    .catch((error) => fail(`${program} failed:\n${error.stderr?.replace(/\s*\{"cpu".*\s*$/, "") || error.message}`));
  return { ...JSON.parse(stderr.trim().split("\n").at(-1)), fingerprints };
}

/** @type {(folder: string) => string} */
function fingerprintsIn(folder) {
  const reports = readdirSync(folder, { recursive: true }).filter((file) => file.endsWith("report.json"));
  const runs = reports.sort().flatMap((file) => JSON.parse(readFileSync(join(folder, file), "utf8")).runs);
  return runs.map(({ fingerprint }) => fingerprint).join();
}

function fail(message) {
  console.error(message);
  process.exit(2);
}
