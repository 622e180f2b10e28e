import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { checkPage } from "../../../src/report/check/page.ts";
import { renderPage } from "../../../src/report/html/page.ts";
import { pageTemplate } from "../../../src/runner/files/page-template.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";
import { lacksTool } from "../../machine.ts";
import { madeChecks } from "../made-checks.ts";
import { useChromium, violationsOn } from "./chromium.ts";

const isMissing = lacksTool("chromium");
const { newPage } = useChromium();

/** Opens every folded part too, and checks that the page runs, fits and is accessible. */
async function onPhone(file: string): Promise<Page> {
  const page = await newPage(390, 844);
  await page.goto(`file://${file}`);
  expect(await violationsOn(page)).toEqual([]);
  await page.evaluate('for (const part of document.querySelectorAll("details")) part.open = true');
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  return page;
}

const overlays = `name: overlays
duration: 2 s
cluster: { nodes: 5, overlay: ring }
network: { sites: { latency: 5 ms } }
expect: { bytes.total: { max: 1 MiB } }
sweep: { cluster.overlay: [line, ring, star] }
`;

describe.skipIf(isMissing)("at 390 px", () => {
  test("the page of a check lists the worst first, and filters by result and name", async () => {
    const file = join(folderWith(), "check.html");
    const all = Object.values(madeChecks).map((make) => make());
    writeFileSync(file, renderPage(pageTemplate(), checkPage(all, "none")));
    const page = await onPhone(file);
    const shown = () => page.locator(".checked:visible .scenario strong").allTextContents();
    expect((await shown())[0]).toBe("failed-run");
    await page.getByRole("button", { name: "delivered less 1" }).click();
    expect(await shown()).toEqual(["split"]);
    await page.getByRole("button", { name: /^all/ }).click();
    await page.getByRole("searchbox").fill("tolera");
    expect(await shown()).toEqual(["beyond-tolerance", "tolerated"]);
  });

  test("a check of several scenarios opens on all of them, and its filter has an address", async () => {
    const text = (latency: number, size: number) =>
      `version: 2\nnodes: 5\nnetwork: { latency: ${latency} ms }\nworkload: [{ key: k, size: ${size} B }]\n`;
    const limit = "expect: { median update: { max: 100 ms } }\n";
    const before = { slower: text(5, 9) + limit, larger: text(5, 9), faster: text(20, 9), same: text(5, 9) };
    const folder = folderWith(Object.fromEntries(Object.entries(before).map(([name, all]) => [`${name}.yaml`, all])));
    const check = ["check", ...Object.keys(before).map((name) => `${name}.yaml`)];
    await gossipsim(folder, [...check, "--update"]);
    const after = { slower: text(90, 9) + limit, larger: text(5, 900), faster: text(19, 9) };
    for (const [name, all] of Object.entries(after)) writeFileSync(join(folder, `${name}.yaml`), all);
    const { out } = await gossipsim(folder, check);
    const page = await newPage(1280, 800);
    await page.goto(`file://${folder}/reports/report.html`);
    const [, replay] = /replay: (.*--set warmup=.*)/.exec(out)!;
    expect(await page.locator(".command").allTextContents()).toContain(`${replay} --open`);
    const last = (await page.locator(".checked").last().boundingBox())!;
    expect(last.y + last.height).toBeLessThan(800);
    const shown = async () => (await page.locator(".checked:visible .scenario strong").allTextContents()).sort();
    await page.getByRole("button", { name: /^worse/ }).click();
    await page.reload();
    expect(await shown()).toEqual(["larger", "slower"]);
    await page.goto(`file://${folder}/reports/report.html#show=better`);
    await expect.poll(shown).toContain("faster");
  });

  test.each([
    ["compare", "overlays-compared", [], /\d×.*one seed cannot show noise/s],
    ["sweep", "overlays-sweep", ["--pages", "0"], /\d×.*3\sof 3\spoints meet expect/s],
  ])("the page of %s opens with its ratios, and draws the curves", async (command, written, more, verdict) => {
    const folder = folderWith({ "s.yaml": overlays });
    await gossipsim(folder, [command, "s.yaml", "--no-charts", ...more]);
    const page = await onPhone(join(folder, "reports", written, "report.html"));
    expect(await page.locator(".intro:has(.scorecard)").textContent()).toMatch(verdict);
    const legend = page.locator(`${command === "compare" ? "#figures" : "[data-figure=bytes]"} .legend button`);
    expect(await legend.allTextContents()).toEqual(["line", "ring", "star"]);
    for (const name of ["membership", "dissemination", "bytes"])
      await page.locator(`[data-figure=${name}] .plot canvas`).waitFor();

    const entry = legend.first();
    await entry.click();
    expect(await entry.getAttribute("aria-pressed")).toBe("false");
  });
});

test.skipIf(isMissing)("the page of a comparison draws each topology, and offers its files", async () => {
  const folder = folderWith({ "s.yaml": overlays });
  await gossipsim(folder, ["compare", "s.yaml", "--set-both", "charts.figures=topology"]);
  const out = join(folder, "reports/overlays-compared");
  const page = await newPage();
  await page.goto(`file://${join(out, "report.html")}`);
  const figure = page.locator("[data-figure=topology]");
  for (const name of [/^line: 4 links/, /^ring: 5 links/, /^star: 4 links/])
    await figure.getByRole("img", { name }).waitFor();
  for (const [text, name] of Object.entries({ CSV: "topology.csv", "edges CSV": "topology-edges.csv" })) {
    const [file] = await Promise.all([page.waitForEvent("download"), figure.getByText(text, { exact: true }).click()]);
    expect(readFileSync(await file.path(), "utf8")).toBe(readFileSync(join(out, name), "utf8"));
  }
});

describe.skipIf(isMissing)("every chart of a page", () => {
  const outage = `name: outage
duration: 20 s
protocol: { preset: consul-lan }
cluster: { nodes: 5 }
network: { sites: { latency: 1 ms } }
faults: [{ at: 5 s, powerOff: 5 }]
sweep: { protocol.suspicionMult: [2, 4], metrics: [detection.dead.max] }
charts: { labels: { 2: "<img src=x>" } }
`;

  test.each([
    ["run", "outage", "membership"],
    ["compare", "outage-compared", "detection"],
    ["sweep", "outage-sweep", "detection.dead.max"],
  ])("of %s has points, and offers them and its picture", { timeout: 300_000 }, async (command, written, first) => {
    const folder = folderWith({ "s.yaml": outage });
    await gossipsim(folder, [command, "s.yaml"]);
    const out = join(folder, "reports", written);
    const page = await newPage(1280, 4000);
    await page.goto(`file://${out}/report.html`);
    await page.locator(".chart .plot canvas").last().waitFor();
    for (const more of await page.getByText("More charts").all()) await more.click();
    await expect.poll(() => page.locator(".panel .cursor[hidden]").count()).toBe(0);
    expect(await page.locator(".chart").first().getAttribute("data-figure")).toBe(first);
    expect(await page.locator("img:not(.pictures img)").count()).toBe(0);
    const offers = await page.locator(".downloads").all();
    expect(offers).toHaveLength(await page.locator(".plot canvas, .graphs").count());
    for (const offer of offers) {
      const saved = async (name: string) => {
        // Chromium drops downloads beyond ten a second.
        const [file] = await Promise.all([
          page.waitForEvent("download"),
          offer.getByText(name, { exact: true }).click({ delay: 120 }),
        ]);
        return { path: join(out, file.suggestedFilename()), bytes: readFileSync(await file.path()) };
      };
      const [csv, png] = [await saved("CSV"), await saved("PNG")];
      expect(`${csv.bytes}`).toMatch(/^figure,series,.*,(?:0\.0*)?[1-9][\d.]*\n/s);
      if (existsSync(csv.path)) expect(`${csv.bytes}`).toBe(readFileSync(csv.path, "utf8"));
      expect([png.bytes.toString("latin1", 1, 4), png.bytes.readUInt32BE(16)]).toEqual(["PNG", 1200]);
    }
  });
});
