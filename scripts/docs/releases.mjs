// @ts-check
import { table } from "./blocks.mjs";
import { claimsTable } from "./claims.mjs";
import { answers } from "./questions.mjs";
import { bytesPerNode, idle, rate } from "./runs.mjs";

/** The presets that changed what an idle cluster sends. */
const presets = ["2.1", "22.2", "23.1", "24.3", "25.4"];
const sizes = [
  { nodes: 9, seeds: 5, seconds: 65 },
  { nodes: 32, seeds: 3, seconds: 35 },
  { nodes: 64, seeds: 3, seconds: 15 },
  { nodes: 128, seeds: 1, seconds: 15 },
];

/**
 * The simulated figures of docs/releases.md.
 *
 * @returns {Promise<import("./outputs.mjs").Output[]>}
 */
export async function releases() {
  const [costs, questions, claims] = await Promise.all([costTable(), answers(), claimsTable()]);
  return [
    { block: "release-costs", text: costs },
    { block: "release-questions", text: questions },
    { block: "release-claims", text: claims },
  ];
}

/** @returns {Promise<string>} */
async function costTable() {
  const rows = sizes.map(async ({ nodes, ...options }) => {
    const values = await Promise.all(presets.map((preset) => bytesPerNode(idle(preset, nodes, options))));
    return [`${nodes}`, ...values.map(rate), `${options.seeds} × ${options.seconds} s`];
  });
  return table(`r${"r".repeat(presets.length)}r`, ["nodes", ...presets, "mean of"], await Promise.all(rows));
}
