// @ts-check
// As a program, prints what each of the modules in its arguments does in Node.js.
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";

/**
 * What a module logs while it loads, and the name of its error.
 *
 * @param {() => unknown} load
 * @returns {Promise<string[]>}
 */
export async function observe(load) {
  /** @type {string[]} */
  const seen = [];
  /** @type {((...values: unknown[]) => void) & { done?: unknown }} */
  const log = (...values) => void seen.push(inspect(values, { depth: 5 }));
  /** @param {() => unknown} code */
  const attempt = (code) => {
    try {
      log(code());
    } catch (error) {
      log(Object(error).name);
    }
  };
  Object.assign(globalThis, { log, attempt });
  try {
    await load();
    await log.done;
  } catch (error) {
    seen.push(`throws ${Object(error).name}`);
  }
  return seen;
}

if (process.argv[1] === import.meta.filename) {
  const outcomes = [];
  for (const file of process.argv.slice(2)) outcomes.push(await observe(() => import(pathToFileURL(file).href)));
  console.log(JSON.stringify(outcomes));
}
