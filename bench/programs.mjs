// @ts-check
// Usage: npm run bench -- programs [--parts fidelity,speed] [--programs swim,grpc-tls,…] [--rounds 3] [--seconds 60]
//
// fidelity: the bytes of npm libraries on eight simulated nodes, against the same file on eight real ones (Linux).
// speed: the cost of up to 200 nodes, and for gossipsub the simulator's share of the processor time at eight.
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { wholeNumber, words } from "./options.mjs";

/** @typedef {{ file: string, options: object, publishFrom?: number, nodes?: number }} Subject */
/** @typedef {{ payload: number, wire: number, seconds: number, mebibytes: number }} Result */

/** @type {Record<string, Subject>} */
const subjects = {
  swim: { file: "swim.mjs", options: {} },
  ws: { file: "ws.mjs", options: {}, publishFrom: 10.5 },
  fetch: { file: "fetch.mjs", options: {}, publishFrom: 10.5 },
  grpc: { file: "grpc.mjs", options: {}, publishFrom: 10.5 },
  "grpc-tls": { file: "grpc.mjs", options: { tls: true }, publishFrom: 10.5 },
  gossip: { file: "gossip.mjs", options: {}, publishFrom: 15.5, nodes: 50 },
  "gossip-tls": { file: "gossip.mjs", options: { tls: true }, publishFrom: 15.5, nodes: 50 },
  // Every connection is in the mesh, so that bytes do not depend on the order of joining.
  gossipsub: { file: "node.mjs", options: { D: 7, Dlo: 7 }, publishFrom: 20.5, nodes: 8 },
};

const { values } = parseArgs({
  options: {
    parts: { type: "string", default: "fidelity,speed" },
    programs: { type: "string", default: Object.keys(subjects).join() },
    rounds: { type: "string", default: "3" },
    seconds: { type: "string", default: "60" },
  },
});
const parts = words("parts", values.parts, ["fidelity", "speed"]);
const names = words("programs", values.programs, Object.keys(subjects));
const [rounds, seconds] = [wholeNumber("rounds", values.rounds), wholeNumber("seconds", values.seconds)];
const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));

const folder = mkdtempSync(join(tmpdir(), "gossipsim-programs-"));
process.on("exit", () => rmSync(folder, { recursive: true }));
for (const source of ["../examples/gossipsub", "programs", "../test/tools/programs/certs"])
  cpSync(here(source), folder, { recursive: true });
execFileSync(
  "npm",
  [
    "install",
    "--ignore-scripts",
    "--prefer-offline",
    "--no-audit",
    "--silent",
    "happn-swim@1.0.3",
    "ws@8.23.4",
    "@grpc/grpc-js@1.14.7",
  ],
  { cwd: folder },
);
symlinkSync(here(".."), join(folder, "node_modules/gossipsim"));

for (const [name, subject] of Object.entries(subjects).filter(([one]) => names.includes(one))) {
  if (parts.includes("fidelity")) compare(name, subject);
  if (parts.includes("speed")) time(name, subject);
}

/** @type {(name: string, subject: Subject) => void} */
function compare(name, subject) {
  const seeds = Array.from({ length: rounds }, (_, index) => index + 1);
  const sides = [seeds.map((seed) => simulated(subject, 8, "0.1 ms", seed)), seeds.map(() => real(subject))];
  for (const metric of /** @type {const} */ (["payload", "wire"])) {
    const [ours = [], theirs = []] = sides.map((runs) => runs.map((run) => run[metric]).sort((a, b) => a - b));
    const error = 100 * (Number(ours[rounds >> 1]) / Number(theirs[rounds >> 1]) - 1);
    console.log(`${name}, ${metric}: ${error.toFixed(1)} % between the medians (simulated ${ours}; real ${theirs})`);
  }
}

/** @type {(name: string, subject: Subject) => void} */
function time(name, subject) {
  const profiled = { file: "profiled.mjs", options: { D: 6, seconds }, publishFrom: 10.5 };
  const { nodes = 200 } = subject;
  const cost = simulated(name === "gossipsub" ? profiled : subject, nodes, "20 ms", 1);
  console.log(
    `${name}, ${nodes} nodes for ${seconds} s: ${cost.seconds.toFixed(1)} s of processor time, ${cost.mebibytes.toFixed()} MiB`,
  );
}

/** @type {(subject: Subject, nodes: number, latency: string, seed: number) => Result} */
function simulated({ file, options, publishFrom }, nodes, latency, seed) {
  const scenario = {
    name: "programs",
    seed,
    duration: `${seconds} s`,
    protocol: { program: join(folder, file), options, membership: publishFrom === undefined },
    cluster: { nodes, join: "first", start: { within: "1 s" } },
    network: { sites: { latency } },
    workload: publishFrom ? [{ key: "news", size: "1 KiB", from: 1, at: `${publishFrom} s`, every: "1 s" }] : [],
  };
  return JSON.parse(String(execFileSync(process.execPath, [here("programs/simulated.mjs"), JSON.stringify(scenario)])));
}

/** @type {(subject: Subject) => Result} */
function real({ file, ...rest }) {
  const command = [
    process.execPath,
    here("programs/real.mjs"),
    JSON.stringify({ program: join(folder, file), seconds, ...rest }),
  ];
  return JSON.parse(
    String(execFileSync("unshare", ["-rn", "sh", "-c", 'ip link set lo up && exec "$@"', "sh", ...command])),
  );
}
