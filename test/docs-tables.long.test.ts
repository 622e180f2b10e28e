import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import latencyRecordings from "../scenarios/reference-latency/recordings.json" with { type: "json" };
import { deploymentRow } from "../scripts/docs/deployments.mjs";
import { errorTable } from "../scripts/docs/fidelity.mjs";
import { memberlistRow } from "../scripts/docs/memberlist.mjs";
import { serverRow } from "../scripts/docs/servers.mjs";
import { recordings } from "../scripts/fidelity/deployments/programme.mjs";
import { setUps } from "../scripts/fidelity/latency/cases.mjs";
import { recordedSetUps } from "../scripts/fidelity/memberlist/compare.mjs";
import { loggedClusters } from "../scripts/fidelity/servers.mjs";

const lines = ["docs/fidelity.md", "scripts/fidelity/README.md"].flatMap((page) =>
  readFileSync(new URL(`../${page}`, import.meta.url), "utf8").split("\n"),
);
const lineOf = (cells: string[]) => `| ${cells.join(" | ")} |`;

/** A cheap row of each table, since the whole takes thousands of runs. */
const rows = {
  async fidelity() {
    const small = setUps.filter(({ nodes }) => nodes === 3);
    return (await errorTable(latencyRecordings, small)).split("\n")[2]!;
  },
  servers: async () => lineOf(serverRow(loggedClusters[1]!)),
  memberlist: () => memberlistRow(recordedSetUps.find(({ nodes }) => nodes === 8)!).then(lineOf),
  deployments: () => deploymentRow(recordings.find(({ name }) => name === "loki-8")!).then(lineOf),
};

test.each(Object.entries(rows))("a row of the manual's %s table is what the model gives", async (part, compute) => {
  const row = await compute();
  const label = `|${row.split("|")[1]}|`;
  expect(
    lines.filter((line) => line.startsWith(label)),
    `npm run docs -- ${part}`,
  ).toEqual([row]);
});
