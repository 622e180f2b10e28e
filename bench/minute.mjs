// npm run bench:minute [-- --nodes 10,30,100] [-- --probes none]
// What users should expect: processor time and peak memory of one virtual minute, cold start included, with everything measured and nothing drawn. In one
// data centre and over thirteen regions, with CockroachDB 2.1 and a recent release.

import { parseArgs } from "node:util";
import { fitPowerLaw } from "../dist/report/sweep/power-law.js";
import { runNode } from "./gossip/run-case.mjs";
import { words } from "./options.mjs";

const { values: options } = parseArgs({
  options: {
    nodes: { type: "string", default: "10,30,50,70,100,140,200" },
    sites: { type: "string", default: "one,regions" },
    probes: { type: "string", default: "all" },
    releases: { type: "string", default: "2.1,25.4" },
  },
});
const sites = words("sites", options.sites, ["one", "regions"]);
const [probes] = words("probes", options.probes, ["all", "none"]);
/** In smaller clusters most of the time goes into compiling the program. */
const fittedFrom = 50;
/** By network and release. */
const samples = new Map();

console.log("nodes   sites     release   processor time (s)   peak memory (MiB)     messages");
for (const nodes of options.nodes.split(",")) {
  for (const site of sites) {
    for (const release of options.releases.split(",")) {
      const { cpu, mebibytes, messages } = runNode("minute-case.mjs", nodes, site, release, probes);
      const name = `${site}, ${release}`;
      if (nodes >= fittedFrom) samples.set(name, [...(samples.get(name) ?? []), { x: Number(nodes), cpu, messages }]);
      console.log(
        `${nodes.padStart(5)}   ${site.padEnd(7)}   ${release.padEnd(7)} ${cpu.toFixed(1).padStart(20)} ${String(mebibytes).padStart(19)} ${messages.toLocaleString("en").padStart(12)}`,
      );
    }
  }
}

for (const [name, sample] of samples) {
  const [time, messages] = ["cpu", "messages"].map((key) =>
    fitPowerLaw(sample.map((run) => ({ x: run.x, cost: run[key] }))),
  );
  if (time !== null) console.log(`${name}: time grows with ${inWords(time)}, messages with ${inWords(messages)}`);
}

function inWords({ exponent, interval }) {
  return `N^${exponent.toFixed(1)} (95 %: ${interval.map((end) => end.toFixed(1)).join(" to ")})`;
}
