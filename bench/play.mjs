// @ts-check
// Usage: npm run bench -- play
// Measures the playground in Chromium: its size, and the time from a change to the new curves, for 50 nodes.
// Processor time is that of all the page's threads, so on an idle machine the wait is shorter.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { launchChromium } from "../scripts/chromium.mjs";
import { root } from "../scripts/sources.mjs";

const folder = mkdtempSync(join(tmpdir(), "gossipsim-play-"));
const file = join(folder, "playground.html");
execFileSync(process.execPath, [`${root}dist/bundle/gossipsim.js`, "play", "--out", file]);
console.log(`file: ${(statSync(file).size / 1e6).toFixed(2)} MB`);

const browser = await launchChromium();
const page = await browser.newPage({ viewport: { width: 1440, height: 940 } });
const session = await browser.newBrowserCDPSession();
try {
  const rows = [await timed("open the page", () => page.goto(`${pathToFileURL(file)}`))];
  for (const protocol of ["cockroach-25.4", "memberlist-lan"]) {
    rows.push(await timed(protocol, () => page.getByLabel("protocol", { exact: true }).selectOption(protocol)));
    for (const shape of ["ring", "random", "self-organizing", "grid"])
      rows.push(await timed(`${protocol}, ${shape}`, () => page.getByLabel("topology").selectOption(shape)));
  }
  console.table(rows);
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}

/**
 * @param {string} change
 * @param {() => Promise<unknown>} action
 * @returns {Promise<Record<string, string | number>>}
 */
async function timed(change, action) {
  const [processor, wall] = [await processorMs(), performance.now()];
  await action();
  await page.waitForFunction('document.querySelector("[data-state=done]") !== null', null, { polling: 20 });
  const waited = Math.round(performance.now() - wall);
  return { change, "wall ms": waited, "processor ms": Math.round((await processorMs()) - processor) };
}

/** @returns {Promise<number>} */
async function processorMs() {
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return processInfo.reduce((sum, { type, cpuTime }) => sum + (type === "renderer" ? 1000 * cpuTime : 0), 0);
}
