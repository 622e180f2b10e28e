import { readdirSync } from "node:fs";
import type { Page } from "playwright-core";
import { beforeEach, describe, expect, test } from "vitest";
import { lacksTool } from "../../machine.ts";
import { useChromium, writtenReport } from "./chromium.ts";

const long = (name: string) => `${name}-with-a-name-that-goes-on-and-on`;

const scenarios = {
  healthy: `cluster: { nodes: 30, overlay: ring }
network: { sites: { latency: 5 ms } }
workload: [{ key: config, from: 1, size: 1 KiB }]`,
  "without keys": `duration: 10 s
protocol: { preset: memberlist-lan }
cluster: { nodes: 8 }
network: { sites: { latency: 5 ms } }`,
  "nothing delivered": `duration: 15 s
protocol: { preset: memberlist-lan }
cluster: { nodes: 4 }
network: { sites: { latency: 1 ms } }
faults: [{ at: 7 s, partition: [[1], [rest]] }]
workload: [{ key: news, from: 1, at: 8 s, size: 10 KiB }]`,
  "broken, with long names": `name: ${long("scenario")}
description: ${"A long question. ".repeat(40)}
duration: 20 s
seeds: 2
cluster: { nodes: 10 }
network: { sites: { names: [${long("west")}, ${long("east")}], latency: 40 ms, within: 1 ms } }
workload: [${["a", "b", "c", "d"].map((key) => `{ key: "${long(key)}:{node}", from: all, every: 3 s, size: 9 B }`)}]
faults:
  - { at: 7 s, crash: { random: 2 }, restart: 2 s }
  - { at: 9 s, pause: 4, for: 2 s }
  - { at: 12 s, powerOff: 5 }
  - { at: 16 s, partition: [[${long("west")}], [${long("east")}]] }
expect: { dissemination.t99.p50: { max: 1 ms } }`,
};

describe.skipIf(lacksTool("chromium"))("at 1400 × 900", () => {
  const { newPage } = useChromium();
  let page: Page;
  beforeEach(async () => {
    page = await newPage(1400, 900);
  });

  async function open(text: string, command: string, ...flags: string[]): Promise<string> {
    const { out, address } = await writtenReport(text, command, "--format", "svg", ...flags);
    await page.goto(address);
    await page.locator(".chart canvas").first().waitFor();
    return out;
  }

  /** Slanted labels have overlapping boxes without touching, so only level ones are compared. */
  async function expectNoCollisions(out: string): Promise<void> {
    for (const file of readdirSync(out).filter((name) => name.endsWith(".svg"))) {
      await page.goto(`file://${out}/${file}`);
      const texts = await page
        .locator("text")
        .evaluateAll((all) =>
          all
            .filter((text) => text.getCTM().b === 0)
            .map((text) => ({ ...text.getBoundingClientRect().toJSON(), text: text.textContent })),
        );
      const overlap = (a, b) => a.left < b.right && b.left < a.right && Math.abs(a.top - b.top) < 0.6 * a.height;
      const pairs = texts.flatMap((a, index) =>
        texts.slice(0, index).flatMap((b) => (overlap(a, b) ? `${a.text} | ${b.text}` : [])),
      );
      expect(texts.length).toBeGreaterThan(3);
      expect(pairs, file).toEqual([]);
    }
  }

  test.each(Object.entries(scenarios))("a run's page shows table, curve and replay: %s", async (_, text) => {
    const out = await open(text, "run");
    const curve = !text.includes("workload") ? "membership" : text.includes("faults") ? "updates" : "dissemination";
    const first = (selector: string) => page.locator(selector).first();
    const boxOf = async (selector: string) => (await first(selector).boundingBox())!;
    for (const selector of [".scorecard table", `[data-figure=${curve}] .plot`, ".play", ".stage", ".strip"]) {
      const { x, y, width, height } = await boxOf(selector);
      expect(x + width, selector).toBeLessThanOrEqual(1400);
      expect(y + height, selector).toBeLessThanOrEqual(900);
    }
    const stage = await boxOf(".stage canvas");
    expect(stage.height).toBeGreaterThanOrEqual(300);
    // The slider sticks to the bottom of the window, where it could cover the nodes.
    expect(stage.y + stage.height).toBeLessThanOrEqual((await boxOf(".dock")).y);
    for (const selector of ["html", ".scorecard .scroll"])
      expect(await first(selector).evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
    await expectNoCollisions(out);
  });

  test.each(Object.entries(scenarios))("at 1280 × 900, it has no backticks and whole buttons: %s", async (_, text) => {
    await page.setViewportSize({ width: 1280, height: 900 });
    await open(text, "run", "--no-charts");
    expect(await page.locator("main").innerText()).not.toContain("`");
    await page.locator(".inspector h3").first().waitFor();
    const panel = (await page.locator(".inspector").boundingBox())!;
    const bottoms = await page.evaluate(() =>
      [...document.querySelectorAll(".inspector .buttons button")].map((one) => one.getBoundingClientRect().bottom),
    );
    expect(bottoms.length > 0).toBe((await page.locator(".inspector h3").first().innerText()).startsWith("Key"));
    for (const bottom of bottoms) expect(bottom).toBeLessThanOrEqual(Math.min(900, panel.y + panel.height));
  });

  test("a comparison of four sides shows their ratios, and no verdict on each pair", async () => {
    const delays = "protocol.batchDelay=80ms,40ms,20ms,1ms";
    const out = await open(scenarios.healthy, "compare", "--vary", delays, "--seeds", "5");
    expect(await page.locator(".scorecard tr:has-text('update time') .ratio").count()).toBe(3);
    expect(await page.locator("main").innerText()).toMatch(/^[^`]*no membership gossip[^`]*$/);
    expect((await page.locator(".alternative > summary").allTextContents()).join()).not.toMatch(/best|better/);
    const legend = await page.locator(".curve-legend li").allTextContents();
    expect(legend).toEqual(["batch delay:", "80 ms", "40 ms", "20 ms", "1 ms"]);
    const pixels = () => page.locator("[data-figure=bytes] .plot canvas").evaluate((canvas) => canvas.toDataURL());
    const withAll = await pixels();
    await page.locator(".curve-legend button").first().click();
    expect(await pixels()).not.toBe(withAll);
    await expectNoCollisions(out);
  });
});
