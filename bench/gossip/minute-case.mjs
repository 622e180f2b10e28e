// node bench/gossip/minute-case.mjs NODES one|regions RELEASE all|none
// One virtual minute of a release such as 25.4 in a fresh process, with all probes of `gossipsim run` or none. Prints one line of JSON.
import { fileURLToPath } from "node:url";
import { readScenarioFile } from "../../dist/files/load-scenario.js";
import { measure } from "../../dist/measure/measure.js";
import { run } from "../../dist/simulation/run.js";

const [nodes, site, release, probes] = process.argv.slice(2);
const overrides = [
  `cluster.nodes=${nodes}`,
  `protocol.preset=cockroach-${release}`,
  `workload=[{ use: cockroach-${release} }]`,
];
const file = site === "one" ? "hundreds.yaml" : "thirteen-regions.yaml";
const folder = fileURLToPath(new URL("../../scenarios", import.meta.url));
const scenario = { ...readScenarioFile(file, overrides, { cwd: folder }), duration: 60e9, stop: null };

let messages = 0;
const counter = { borrowsMessages: true, messageSent: () => messages++ };
const measuring = probes === "all" ? measure(scenario).probes : [];
const cpuAtStart = process.cpuUsage();
run(scenario, { seed: 1, probes: [...measuring, counter] });
const cpu = process.cpuUsage(cpuAtStart);
console.log(
  JSON.stringify({
    cpu: (cpu.user + cpu.system) / 1e6,
    mebibytes: Math.round(process.resourceUsage().maxRSS / 1024),
    messages,
  }),
);
