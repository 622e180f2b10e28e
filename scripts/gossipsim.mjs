#!/usr/bin/env node
// @ts-check
// The package's `bin`. Package managers link only a file that exists, and the bundle may not have been built yet.
import { existsSync } from "node:fs";

const bundle = new URL("../dist/bundle/gossipsim.js", import.meta.url);

if (existsSync(bundle) || (await build())) await import(bundle.href);
else process.exitCode = 3;

/** @returns {Promise<boolean>} */
async function build() {
  if (existsSync(new URL("rebuild.mjs", import.meta.url)))
    return (await import("./rebuild.mjs")).rebuild("building for the first run");
  process.stderr.write(
    'gossipsim: this copy was never built; run "npm ci && npm pack" in a checkout, and install the tarball\n',
  );
  return false;
}
