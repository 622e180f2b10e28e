import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** Where gossipsim is installed: src/report, dist/report and dist/bundle are equally deep in it. */
export const packageFolder = fileURLToPath(new URL("../../", import.meta.url));

/** The modules of the program, unless it runs from the bundle. */
export const codeFolder = `${packageFolder}${import.meta.url.endsWith(".ts") ? "src" : "dist"}/`;

export function packageVersion(): string {
  const { version } = JSON.parse(readFileSync(`${packageFolder}package.json`, "utf8")) as { version: string };
  return version;
}
