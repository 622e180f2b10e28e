// @ts-check
import { errorOf, recordings, tolerances } from "../fidelity/deployments/programme.mjs";
import { table } from "./blocks.mjs";
import { forSeeds } from "./pool.mjs";

/**
 * With ten seeds, chance decides whether Mimir's outage is within its tolerance.
 *
 * @type {(name: string) => number}
 */
const seedsOf = (name) => (name === "mimir-30" ? 30 : 10);

/** @type {[keyof typeof tolerances, string][]} */
const columns = [
  ["bytes", "steady payload"],
  ["wireBytes", "on the wire"],
  ["crossZoneBytes", "across zones"],
  ["t100Ms", "t100"],
  ["allDeadMs", "all see it dead"],
  ["droppedPackets", "dropped packets"],
];

/**
 * The errors of imported configurations against the recorded dskit and Consul clusters.
 *
 * @returns {Promise<import("./outputs.mjs").Output[]>}
 */
export async function deployments() {
  const head = [
    "configuration and nodes",
    "recorded clusters",
    ...columns.map(([, title]) => title),
    "runs with false deaths (recorded)",
  ];
  const rows = await Promise.all(recordings.map(deploymentRow));
  return [{ block: "deployment-fidelity", text: table("l".padEnd(head.length, "r"), head, rows) }];
}

/** @type {(recording: import("../fidelity/deployments/programme.mjs").Recording) => Promise<string[]>} */
export async function deploymentRow(recording) {
  /** @type {import("../fidelity/deployments/programme.mjs").Figures[]} */
  const runs = await forSeeds("memberlist-runs.mjs", "deployment", { recording }, seedsOf(recording.name));
  const { name, figures } = recording;
  const errors = columns.map(([figure]) => {
    const recorded = figures[figure];
    if (recorded === undefined) return "";
    const error = errorOf(
      recorded,
      runs.map((run) => run[figure]),
    );
    if (error === 0 && !recorded.some(Boolean)) return "none";
    const text = `${error < 0 ? "−" : "+"}${Math.abs(100 * error).toFixed(1)} %`;
    return Math.abs(error) <= tolerances[figure] ? text : `**${text}**`;
  });
  const deaths =
    figures.falseDeaths &&
    `${runs.filter((run) => run.falseDeaths > 0).length} (${figures.falseDeaths.filter(Boolean).length})`;
  return [name, String(figures.bytes?.length), ...errors, deaths ?? ""];
}
