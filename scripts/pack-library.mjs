// @ts-check
// Packs `gossipsim/gossip` from the last build as a package of its own, for services that do not need the simulator.
// The tarball goes to dist, where `gossipsim-*.tgz` in the checkout does not match it.
import { execSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { root } from "./sources.mjs";

const whole = JSON.parse(readFileSync(`${root}package.json`, "utf8"));
const entry = whole.exports["./gossip"];
const manifest = {
  name: "gossipsim-gossip",
  description: "Shares values and a member list between processes: gossipsim's node, without the simulator.",
  ...Object.fromEntries(["version", "license", "author", "type", "engines"].map((field) => [field, whole[field]])),
  exports: { ".": entry, "./package.json": "./package.json" },
  dependencies: { snappy: whole.dependencies.snappy },
};
const readme = `# ${manifest.name}

${manifest.description}

\`\`\`js
import { Gossip } from "${manifest.name}";
\`\`\`

It exports the same as \`gossipsim/gossip\`. The manual is \`docs/library.md\` in gossipsim ${whole.version}.
`;

const folder = `${root}dist/${manifest.name}`;
rmSync(folder, { recursive: true, force: true });
for (const file of [entry.default, ...declarationsOf(entry.types), "LICENSE", "dist/bundle/LICENSES.txt"])
  cpSync(join(root, file), join(folder, file));
writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
writeFileSync(join(folder, "README.md"), readme);
execSync("npm pack --pack-destination .. --loglevel warn", { cwd: folder });
rmSync(folder, { recursive: true });
console.log(`dist/${manifest.name}-${whole.version}.tgz`);

/**
 * A declaration file, and all that it imports directly or indirectly.
 *
 * @param {string} first
 * @returns {Set<string>}
 */
function declarationsOf(first) {
  const files = new Set([join(first)]);
  for (const file of files)
    for (const [, path] of readFileSync(join(root, file), "utf8").matchAll(/(?:from |import[ (])"(\.[^"]+)\.ts"/g))
      files.add(join(dirname(file), `${path}.d.ts`));
  return files;
}
