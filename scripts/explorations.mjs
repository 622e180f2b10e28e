// Writes docs/explorations.md: the worst that ten built-in scenarios can do, beside the worst of as many runs with other seeds alone; needs a built dist/.
// It takes 20 to 30 minutes on two cores. The search learns after every sixteen runs; the journals stay in reports/, so that it goes on
// where it was interrupted, or with more runs.
//
//   npm run explorations [-- --runs 128 --jobs 1]

import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { notable } from "../dist/explore/found.js";
import { metricByName } from "../dist/metrics/catalog.js";
import { formatMetric } from "../dist/report/format.js";

/** What is explored, and the metric that is to become as bad as possible. */
const explored = [
  ["clock-skew", "dissemination.t99.p99"],
  ["late-node", "membership.time"],
  ["ocean-loss", "dissemination.t99.p99"],
  ["quickstart", "membership.time"],
  ["region-lost", "dissemination.t99.p99"],
  ["replay", "dissemination.t99.p99"],
  ["rolling-restart", "dissemination.t99.p99"],
  ["slow-node", "dissemination.t99.p99"],
  ["two-clusters", "dissemination.t99.p99"],
  ["upgrade", "dissemination.t99.p99"],
];
/** How many of them are shown with the smallest scenario. */
const shown = 2;

const root = fileURLToPath(new URL("../", import.meta.url));
const target = join(root, "docs/explorations.md");
const pictures = join(root, "docs/explorations");
const { runs, jobs } = parseArgs({
  options: { runs: { type: "string", default: "64" }, jobs: { type: "string" } },
}).values;

const found = explored.map(([name, metric]) => {
  const usual = worstOf(explore(name, metric, "seeds", ["--shrink", "0", "--set", "explore.vary={}"]));
  const search = explore(name, metric, "search", ["--shrink", "0"]);
  const worst = worstOf(search);
  const last = search.runs.findLastIndex(
    ({ situations }, index) => situations > (search.runs[index - 1]?.situations ?? 0),
  );
  return {
    name,
    metric,
    usual,
    worst,
    times: timesAsBad(usual, worst),
    situations: search.runs.at(-1).situations,
    last,
  };
});
const surprising = [...found].sort((a, b) => b.times - a.times).slice(0, shown);
for (const { name, metric } of surprising) explore(name, metric, "search", []);
// The old pictures may be of other scenarios.
rmSync(pictures, { recursive: true, force: true });
mkdirSync(pictures, { recursive: true });
const smallest = surprising.map(({ name }) => {
  const folder = join(root, "reports/explorations/search", `${name}-explore`);
  copyFileSync(join(folder, "search.png"), join(pictures, `${name}.png`));
  const scenario = readFileSync(join(folder, "worst.yaml"), "utf8");
  return `## ${name}\n\n![The search for the worst run of ${name}](explorations/${name}.png)\n\n\`\`\`yaml\n${scenario}\`\`\`\n`;
});
// Whole or not at all.
writeFileSync(`${target}.part`, [head(), table(), "", ...smallest].join("\n"));
renameSync(`${target}.part`, target);

function explore(name, metric, kind, more) {
  const program = join(root, "dist/bundle/gossipsim.js");
  const args = ["explore", `scenarios/${name}.yaml`, "--metric", metric, "--runs", runs, "--quiet", "--json"];
  const out = ["--out", `reports/explorations/${kind}`, ...(jobs === undefined ? [] : ["--jobs", jobs])];
  const options = { cwd: root, stdio: ["ignore", "pipe", "inherit"], maxBuffer: 1e9 };
  return JSON.parse(execFileSync(process.execPath, [program, ...args, ...out, ...more], options).toString());
}

/** JSON has no Infinity: null stands for a membership that was never complete, and for a metric for which there was nothing to measure. */
function worstOf({ goal, runs }) {
  const missing = goal.metric.name.startsWith("membership.") ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY;
  return runs
    .map((run) => ({ ...run, badness: run.badness ?? missing }))
    .reduce((worst, run) => (run.badness > worst.badness ? run : worst));
}

function timesAsBad(usual, worst) {
  const times = worst.badness > usual.badness ? worst.badness / usual.badness : 1;
  // As `explore` itself, it does not call a few per cent a finding.
  return times < 1.05 ? 1 : times;
}

function head() {
  const worse = found.filter(({ times }) => times >= notable).length;
  return `# How bad can it get?

For each scenario, ${runs} runs differ in their seeds alone, and for ${runs} others \`gossipsim explore\` also chooses when faults come, how long they last, whom they hit, and latencies (from half to twice of what is written). In ${worse} of ${found.length} scenarios that finds a run at least ${notable} times as bad; in the others it found none.

The search learns after every 16 runs, so more runs may find worse: \`npm run explorations -- --runs ${runs}\` writes this page. [explore.md](explore.md) says how it works.
`;
}

function table() {
  const rows = found.map(({ name, metric, usual, worst, times, situations, last }) => {
    const value = ({ badness }) =>
      Number.isFinite(badness) ? formatMetric(badness, metricByName.get(metric).unit) : "never";
    const ratio = times === 1 ? "no run is worse" : Number.isFinite(times) ? `${times.toPrecision(2)} times` : "";
    const settings = times === 1 ? [] : [`seed=${worst.seed}`, ...worst.settings];
    const ground = `${situations}, the last in run ${last + 1}`;
    return `| [${name}](../scenarios/${name}.yaml) | \`${metric}\` | ${value(usual)} | ${value(worst)} | ${ratio} | ${settings.map((set) => `\`${set}\``).join(", ")} | ${ground} |`;
  });
  const columns = [
    "scenario",
    "metric",
    "worst of other seeds",
    "worst found",
    "",
    "with",
    "different situations seen",
  ];
  return [`| ${columns.join(" | ")} |`, `|${" --- |".repeat(columns.length)}`, ...rows].join("\n");
}
