// Bundles the program and the library, which load in two thirds of the time that their hundreds of modules take one by one, and install without
// the packages that are in the bundle.
import { createHash } from "node:crypto";
import { chmodSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";

const root = fileURLToPath(new URL("../", import.meta.url));
const folder = `${root}dist/bundle`;

/** What is loaded in one go by nearly everybody. */
const stages = {
  cli: ["cli/process-io", "cli/cli"],
  scenario: ["files/load-scenario"],
  run: ["runner/run-scenarios", "runner/report-scenario"],
  simulation: ["runner/simulate-job"],
  library: ["index"],
};
/** Small modules of the simulation that reports need, too. They get their own file, or the main thread would load the whole simulation for them. */
const shared = /[\\/](?:columns\.ts|digest-trail\.ts|crc32\.js)$/;
/** The modules of each stage. */
let modulesOf;

rmSync(folder, { recursive: true, force: true });
const { output } = await build({
  cwd: root,
  input: {
    gossipsim: "src/cli/main.ts",
    index: "src/index.ts",
    "simulation-worker": "src/runner/simulation-worker.ts",
    "format-worker": "src/runner/format-worker.ts",
    "grpc-worker": "src/runner/real/grpc-worker.ts",
  },
  preserveEntrySignatures: "allow-extension",
  platform: "node",
  // Native code, packages that look for files of their own, and what is optional.
  external: ["snappy", "piscina", "@napi-rs/canvas", "bullmq", "ioredis"],
  plugins: [{ name: "canvas", transform: withPrebuiltCanvas }],
  transform: { define: { bundledEngine: JSON.stringify(digestOf(`${root}src/`)) } },
  output: {
    dir: folder,
    entryFileNames: "[name].js",
    chunkFileNames: "[name].js",
    comments: false,
    codeSplitting: { groups: [{ name: chunkOf, debugName: "stages", includeDependenciesRecursively: false }] },
  },
});
// A bundle of its own, or the node would load the files that it shares with the simulation.
await build({
  cwd: root,
  input: { gossip: "src/real-node/index.ts" },
  platform: "node",
  external: ["snappy"],
  output: { dir: folder, comments: false },
});
chmodSync(`${folder}/gossipsim.js`, 0o755);
writeFileSync(`${folder}/LICENSES.txt`, licences(output.flatMap(({ moduleIds = [] }) => moduleIds)));

/**
 * Modules that the same stages need share a file. Left to itself the bundler also tells apart what each of the rarer commands needs, and a run would load
 * 140 files.
 */
function chunkOf(id, context) {
  if (shared.test(id)) return "shared";
  modulesOf ??= Object.entries(stages).map(([name, files]) => {
    const ids = new Set(files.map((file) => join(root, "src", `${file}.ts`)));
    for (const one of ids) for (const imported of context.getModuleInfo(one)?.importedIds ?? []) ids.add(imported);
    return { name, ids };
  });
  const names = modulesOf.filter(({ ids }) => ids.has(id)).map(({ name }) => name);
  const name = names.join("-");
  return name === "" || name === "library" ? null : `for-${name}`;
}

/**
 * chartjs-node-canvas looks for `canvas` at run time, where the override of package.json does not reach: overrides only hold in the root project.
 *
 * @param {string} code
 * @param {string} id
 * @returns {string | null}
 */
function withPrebuiltCanvas(code, id) {
  if (!id.endsWith("chartJSNodeCanvasBase.js")) return null;
  const request = "(0, freshRequire_1.freshRequire)('canvas')";
  if (!code.includes(request)) throw new Error(`${id} no longer loads canvas with ${request}`);
  return code.replace(request, "require('@napi-rs/canvas')");
}

/** Of all sources, so that builds of different code never pass for the same engine. */
function digestOf(sources) {
  const hash = createHash("sha256");
  const names = readdirSync(sources, { recursive: true }).map((name) => name.replaceAll("\\", "/"));
  for (const name of names.filter((name) => name.endsWith(".ts")).sort())
    hash.update(`${name}\n`).update(readFileSync(sources + name));
  return hash.digest("hex").slice(0, 12);
}

/** The licences of the packages that are in the bundle, which ask for this. */
function licences(modules) {
  const packages = modules.map((id) => /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(id)?.[0]);
  const texts = [...new Set(packages)]
    .filter(Boolean)
    .sort()
    .map((path) => {
      const { name, version, license } = JSON.parse(readFileSync(`${path}/package.json`, "utf8"));
      const file = readdirSync(path).find((file) => /^licen[sc]e/i.test(file));
      return `${name} ${version} (${license})\n\n${file === undefined ? "" : readFileSync(`${path}/${file}`, "utf8").trim()}`;
    });
  return `${texts.join(`\n\n${"-".repeat(80)}\n\n`)}\n`;
}
