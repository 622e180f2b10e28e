// npm run bench -- estimates [scenarios/hundreds.yaml …]
// How well `validate` estimates the processor time of a run, and the values of `settledCost` in src/runner/extrapolate.ts that it depends on. Takes some minutes.
import { runNode } from "./gossip/run-case.mjs";

const usual = ["slow-node", "partition", "thin-links", "stores-200", "cold-start-200", "thirteen-regions", "hundreds"];
const given = process.argv.slice(2);
console.log("scenario             nodes   processor time   estimate   ratio   settledCost");
for (const file of given.length > 0 ? given : usual.map((name) => `scenarios/${name}.yaml`)) {
  const { name, nodes, stamps, total, estimate, settledCost } = runNode("../estimate-case.mjs", file);
  const cells = [
    name.padEnd(20),
    String(nodes).padStart(5),
    `${(total / 1000).toFixed(1)} s`.padStart(16),
    `${(estimate / 1000).toFixed(1)} s`.padStart(10),
    (estimate / total).toFixed(2).padStart(7),
    `  ${stamps}: ${settledCost?.toFixed(3) ?? "–"}`,
  ];
  console.log(cells.join(" "));
}
