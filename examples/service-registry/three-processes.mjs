// @ts-check
// Starts three processes of the registry, kills the first, stops the second, and shows what they know meanwhile.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";

/**
 * @param {string} service
 * @param {number} port
 * @param {string[]} join
 */
function start(service, port, join) {
  const main = fileURLToPath(new URL("main.mjs", import.meta.url));
  const args = ["--service", service, "--url", `http://127.0.0.1:${port}`, ...join.flatMap((at) => ["--join", at])];
  const child = spawn(process.execPath, [main, ...args], { stdio: ["ignore", "pipe", "inherit"] });
  process.on("exit", () => child.kill());
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  /** Prints and returns the next line that matches. @param {RegExp} pattern */
  const next = async (pattern) => {
    for (let line = await lines.next(); !line.done; line = await lines.next()) {
      if (!pattern.test(line.value)) continue;
      console.log(`${service}: ${line.value}`);
      return line.value;
    }
    throw new Error(`${service} has ended`);
  };
  return { child, next };
}

const api = start("api", 8001, []);
const seed = (await api.next(/^listening/)).replace("listening on ", "");
const cache = start("cache", 8002, [seed]);
const web = start("web", 8003, [seed]);
for (const { next } of [api, cache, web]) await next(/^knows api .*, cache .*, web /);

console.log("-- api is killed: the others notice within the failure timeout");
api.child.kill("SIGKILL");
for (const { next } of [cache, web]) await next(/^knows cache .*, web /);

console.log("-- cache stops: it says so");
cache.child.kill("SIGTERM");
await web.next(/^knows web /);

web.child.kill("SIGTERM");
await once(web.child, "exit");
