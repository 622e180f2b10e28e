// @ts-check
// `node build.mjs FILE` writes the self-test as one script, which any version of Node.js runs without a loader.

import { fileURLToPath } from "node:url";
import { build } from "rolldown";

await build({
  input: fileURLToPath(new URL("main.ts", import.meta.url)),
  platform: "node",
  output: { file: process.argv[2] },
});
