// @ts-check
// npm run docs [-- PART …] [-- --check]
// Writes the generated tables and pictures of the manual. With --check it writes nothing, and fails if any is out of date.

import { parseArgs } from "node:util";
import { costSummary, costs } from "./docs/costs.mjs";
import { deployments } from "./docs/deployments.mjs";
import { fidelity } from "./docs/fidelity.mjs";
import { linux } from "./docs/linux.mjs";
import { memberlist } from "./docs/memberlist.mjs";
import { publish } from "./docs/outputs.mjs";
import { papers } from "./docs/papers.mjs";
import { pictures, screenshot } from "./docs/pictures.mjs";
import { policies } from "./docs/policies.mjs";
import { reference } from "./docs/reference.mjs";
import { releases } from "./docs/releases.mjs";
import { samples } from "./docs/samples.mjs";
import { servers } from "./docs/servers.mjs";
import { transcripts } from "./docs/transcripts.mjs";

/**
 * @typedef {object} Part
 * @property {(options: { check: boolean }) => Promise<import("./docs/outputs.mjs").Output[]>} make
 * @property {boolean} [dependsOnMachine] Such a part cannot be checked.
 * @property {boolean} [runsAlone]
 */

/** @type {Readonly<Record<string, Part>>} */
const parts = {
  // It rewrites pages itself, so nothing else may meanwhile.
  reference: { make: reference, runsAlone: true },
  costs: { make: costs, runsAlone: true, dependsOnMachine: true },
  "cost-summary": { make: costSummary },
  samples: { make: samples },
  transcripts: { make: transcripts },
  pictures: { make: pictures },
  screenshot: { make: screenshot, dependsOnMachine: true },
  fidelity: { make: fidelity },
  servers: { make: servers },
  memberlist: { make: memberlist },
  deployments: { make: deployments },
  linux: { make: linux },
  papers: { make: papers },
  policies: { make: policies },
  releases: { make: releases },
};

const { values, positionals } = parseArgs({ allowPositionals: true, strict: false });
const { check: checkFlag, ...unknownFlags } = values;
const check = checkFlag === true;
const unknown = [...positionals.filter((name) => !Object.hasOwn(parts, name)), ...Object.keys(unknownFlags)];
if (unknown.length > 0) {
  console.error(
    `unknown: ${unknown.join(", ")}\nusage: npm run docs -- [--check] [${Object.keys(parts).join(" | ")}] …`,
  );
  process.exit(2);
}

const chosen = Object.entries(parts).filter(([name]) => positionals.length === 0 || positionals.includes(name));
for (const entry of chosen.filter(([, part]) => part.runsAlone)) await runPart(entry);
await Promise.all(chosen.filter(([, part]) => !part.runsAlone).map(runPart));

/**
 * A part that fails does not stop the others.
 *
 * @param {[string, Part]} entry
 * @returns {Promise<void>}
 */
async function runPart([name, { make, dependsOnMachine }]) {
  if (check && dependsOnMachine) return console.log(`${name}: not checked, since it depends on the machine`);
  const startedAt = performance.now();
  try {
    const changed = (await make({ check })).flatMap((output) => publish(output, { check }));
    const outcome = changed.length === 0 ? "up to date" : `${check ? "OUT OF DATE:" : "wrote"} ${changed.join(", ")}`;
    console.log(`${name}: ${outcome} (${Math.round((performance.now() - startedAt) / 1000)} s)`);
    if (check && changed.length > 0) process.exitCode = 1;
  } catch (error) {
    console.error(`${name}: FAILED:`, error);
    process.exitCode = 1;
  }
}
