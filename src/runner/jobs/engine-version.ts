import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { codeFolder, packageVersion } from "../../report/package-folder.ts";

/**
 * Identifies the code that determines results: the version of the package and a digest of its simulation code, since
 * two builds of one version may differ. Equal on all machines with the same package.
 */
export function engineVersion(): string {
  version ??= `${packageVersion()}+${typeof bundledEngine === "undefined" ? digest() : bundledEngine}`;
  return version;
}

let version: string | undefined;

/** The digest that scripts/bundle.mjs puts into the bundle, in which the code has no files of its own. */
declare const bundledEngine: string | undefined;

/** Only these folders can change a result. */
const folders = [
  "cockroach",
  "gossip",
  "kernel",
  "measure",
  "network",
  "node/app",
  "protocols",
  "scenario",
  "simulation",
];

function digest(): string {
  const hash = createHash("sha256");
  for (const folder of folders) {
    const path = `${codeFolder}${folder}/`;
    const files = readdirSync(path, { recursive: true, encoding: "utf8" }).filter(
      (name) => /\.(?:js|ts)$/.test(name) && !name.endsWith(".d.ts"),
    );
    for (const name of files.sort()) hash.update(`${folder}/${name}\n`).update(readFileSync(path + name));
  }
  return hash.digest("hex").slice(0, 12);
}
