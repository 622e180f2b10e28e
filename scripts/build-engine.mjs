// @ts-check
// Bundles the simulator for the playground's Web Worker: dist/web/engine.js.
import { build } from "rolldown";
import { root } from "./sources.mjs";

/**
 * Any use of Node.js fails the build.
 *
 * @type {import("rolldown").Plugin}
 */
const withoutNode = {
  name: "without Node.js",
  resolveId: {
    filter: { id: /^node:/ },
    handler(id, importer) {
      this.error(`${importer} imports ${id}, but the playground runs it in a browser`);
    },
  },
};

/**
 * Not minified: `play` compresses it, and every rebuild would wait for the minifier.
 *
 * @returns {Promise<string>}
 */
export async function buildEngine() {
  const { output } = await build({
    cwd: root,
    input: "src/tools/play/page/worker.ts",
    platform: "browser",
    write: false,
    checks: { bundlerTimings: false },
    plugins: [withoutNode],
    output: { format: "iife", comments: false, strict: true, minify: false },
  });
  return output[0].code;
}
