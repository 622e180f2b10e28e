import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Simulation } from "gossipsim";

export const root = mkdtempSync(join(tmpdir(), "gossipsim-programs-"));
process.on("exit", () => rmSync(root, { recursive: true }));

export const simulationOf = (program, seed = 1, fields = {}) =>
  Simulation.start(
    { protocol: { program }, cluster: { nodes: 2 }, network: { sites: { latency: "5 ms" } }, ...fields },
    { allowCode: true, seed },
  );

/** Returns the path of the program. */
export function written(source, others = {}) {
  const folder = mkdtempSync(join(root, "p"));
  for (const [name, text] of Object.entries({ "node.mjs": source, ...others })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return join(folder, "node.mjs");
}

export const start = (source, others, seed) => simulationOf(written(source, others), seed);

const withRequire = 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url);';

/** Runs each piece of code on a node of its own, in line 2, and returns their errors. One thread serves them all. */
export async function errorsOf(attempts, others) {
  const program = written(
    `${withRequire} export default (host) => ({ go: [\n${attempts.map((code) => `async () => { ${code} }`)}][host.id - 1] });`,
    others,
  );
  const sim = await simulationOf(program, 1, { cluster: { nodes: attempts.length } });
  const errors = [];
  for (let id = 1; id <= attempts.length; id++)
    errors.push(
      await sim
        .node(id)
        .go()
        .catch((error) => error),
    );
  await sim.stop();
  return errors;
}
