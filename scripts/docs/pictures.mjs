// @ts-check
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { launchChromium } from "../chromium.mjs";
import { gossipsim, inTemporaryFolder } from "./command-line.mjs";

/** @typedef {import("./outputs.mjs").Output} Output */

/**
 * The gallery of docs/charts.md: each scenario there is run with the commands in its comments.
 *
 * @returns {Promise<Output[]>}
 */
export function pictures() {
  return inTemporaryFolder(async (out) => {
    const page = readFileSync(new URL("../../docs/charts.md", import.meta.url), "utf8");
    const outputs = [];
    for (const [, text = "", name = ""] of page.matchAll(
      /```yaml\n([^`]+)```\n\n!\[.*\]\(images\/chart-(\w+)\.png\)/g,
    )) {
      const folder = join(out, name);
      mkdirSync(folder);
      writeFileSync(join(folder, `${name}.yaml`), text);
      for (const [, command = ""] of text.matchAll(/^# npx gossipsim (.*)$/gm))
        await gossipsim(command.split(" "), { cwd: folder });
      const figure = /figures:\s+\[?([\w.]+)/.exec(text)?.[1];
      const file = readdirSync(folder, { recursive: true, encoding: "utf8" }).find((path) =>
        path.endsWith(`/${figure}.png`),
      );
      outputs.push({ image: `chart-${name}.png`, bytes: readFileSync(join(folder, file ?? `${figure}.png`)) });
    }
    return outputs;
  });
}

/**
 * The interactive report, a quarter of a second after a partition has healed. Needs Debian's `chromium`, or CHROMIUM with the path of another.
 *
 * @returns {Promise<Output[]>}
 */
export function screenshot() {
  return inTemporaryFolder(async (out) => {
    await gossipsim(["run", "scenarios/partition.yaml", "--no-charts", "--out", out]);
    const browser = await launchChromium();
    try {
      const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
      await page.goto(`${pathToFileURL(join(out, "partition/report.html"))}#t=30.25s&key=setting`);
      await page.getByText("Cluster at 30.25 s").waitFor();
      return [
        { image: "html-report.png", bytes: await page.screenshot() },
        { image: "playground.png", bytes: await playground(page, out) },
      ];
    } finally {
      await browser.close();
    }
  });
}

/**
 * The playground with a healthy grid pinned beside a partitioned one.
 *
 * @param {import("playwright-core").Page} page
 * @param {string} out
 * @returns {Promise<Buffer>}
 */
async function playground(page, out) {
  await gossipsim(["play", "--out", out]);
  await page.setViewportSize({ width: 1440, height: 940 });
  await page.goto(`${pathToFileURL(join(out, "playground.html"))}`);
  for (const name of ["Pin result", "Partition"]) await page.getByRole("button", { name, exact: true }).click();
  await page.locator("[data-state=done]").waitFor();
  // The table of a fault pushes the timeline below the window.
  await page.evaluate("scrollTo(0, 0)");
  return page.screenshot({ fullPage: true, clip: { x: 0, y: 0, width: 1440, height: 1030 } });
}
