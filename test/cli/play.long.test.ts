import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { launchChromium } from "../../scripts/chromium.mjs";
import { lacksTool } from "../machine.ts";
import { folderWith, gossipsim } from "./support.ts";

const small = `name: small # kept
duration: 8 s
cluster: { nodes: 8, overlay: star }
network: { sites: { latency: 2 ms } }
workload:
  - use: cockroach-2.1
  - { key: update, size: 50 B, from: 2, every: 1 s }
`;

test("play refuses code, and an --out that would overwrite a scenario", async () => {
  const folder = folderWith({
    "code.yaml": `${small}  - module: ./a.mjs\n`,
    "a.mjs": "export default () => {};",
  });
  expect((await gossipsim(folder, ["play", "code.yaml"])).err).toContain("the playground runs no code");
  expect((await gossipsim(folder, ["play", "--out", "code.yaml"])).code).toBe(2);
});

describe.skipIf(lacksTool("chromium"))("the playground in Chromium", () => {
  let browser: Browser;
  let page: Page;
  const problems: string[] = [];
  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser.close());
  afterEach(async () => {
    await page.close();
    expect(problems.splice(0)).toEqual([]);
  });

  const state = () => page.locator("[data-state]:not([data-state=running])").getAttribute("data-state");
  const field = (label: string) => page.getByLabel(label, { exact: true });
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const yaml = () => page.locator("#yaml").inputValue();

  async function open(folder: string, width = 1400) {
    expect(await gossipsim(folder, ["play", "s.yaml"])).toMatchObject({ code: 0, out: "playground.html\n" });
    page = await browser.newPage({ viewport: { width, height: 900 } });
    page.setDefaultTimeout(200_000);
    // On a busy machine, the page's 30 s limit for an unconfirmed run must not end a small one.
    await page.addInitScript(
      "{ const set = setTimeout; window.setTimeout = (f, ms) => set(f, ms >= 30000 ? 1e6 : ms); }",
    );
    page.on("console", (message) => problems.push(message.text()));
    page.on("pageerror", (error) => problems.push(String(error)));
    page.on("request", (request) => /^(file|data|blob):/.test(request.url()) || problems.push(request.url()));
    await page.goto(`file://${folder}/playground.html`);
    expect(await state()).toBe("done");
  }

  /** Downloads the scenario, and runs the command that the page shows. */
  async function expectReproduced(folder: string) {
    expect(await state(), await page.locator(".status").innerText()).toBe("done");
    const [download] = await Promise.all([page.waitForEvent("download"), button("Download small.yaml").click()]);
    await download.saveAs(join(folder, download.suggestedFilename()));
    const args = (await page.locator(".command").innerText()).split(" ").slice(2);
    const fingerprint = await page.locator("#fingerprint").innerText();
    expect(fingerprint).toMatch(/^[\da-f]{16}$/);
    expect((await gossipsim(folder, [...args, "--no-charts", "--no-html"])).out).toContain(fingerprint);
    return fingerprint;
  }

  async function follow(scenario: string) {
    await page.goto(`${page.url().split("#")[0]}#scenario=${encodeURIComponent(scenario)}`);
    await expect.poll(yaml).toBe(scenario);
    return state();
  }

  test("runs the library's own node as the command does", async () => {
    const folder = folderWith({ "s.yaml": small });
    await open(folder);
    await field("protocol").selectOption("gossipsim");
    await expectReproduced(folder);
    expect(await yaml()).toContain("preset: gossipsim");
    expect(await yaml()).not.toContain("use:");
  });

  test("controls, clicks and pins give the command line's runs, and the address restores them", async () => {
    const folder = folderWith({ "s.yaml": small });
    await open(folder);
    expect(statSync(join(folder, "playground.html")).size).toBeLessThan(2.5e6);
    await button("Pin result").click();
    // The hub of a star is in the middle.
    await page.locator(".stage canvas").click({
      position: await page
        .locator(".stage canvas")
        .boundingBox()
        .then((box) => ({ x: box!.width / 2, y: box!.height / 2 + 7 })),
    });
    expect(await yaml()).toContain("{ crash: 1, at: 2 s }");
    await expectReproduced(folder);
    const rows = await page.locator(".pins thead .number").allInnerTexts();
    expect(rows).toEqual([
      expect.stringContaining("no faults"),
      expect.stringContaining("crash 1 at 2 s (incomplete)"),
    ]);

    await button("remove crash 1 at 2 s").click();
    await button("Partition").click();
    await field("protocol").selectOption("memberlist-lan");
    await field("topology").selectOption("ring");
    for (const [label, value] of Object.entries({ nodes: "6", "packet loss": "5", "fan-out": "2" })) {
      await field(label).fill(value);
      await page.keyboard.press("Enter");
    }
    const fingerprint = await expectReproduced(folder);
    for (const part of ["# kept", "[ [ 1-3 ], [ rest ] ]", "loss: 5 %", "gossipNodes: 2"])
      expect(await yaml()).toContain(part);
    await page.reload();
    expect(await page.locator("#fingerprint").innerText()).toBe(fingerprint);
  });

  test("pinned results share their `auto` values, and the table is never clipped", async () => {
    const text = `version: 2
name: small
cluster: { nodes: 6, overlay: star }
network: { sites: { names: [a, b], latency: 2 ms } }
workload: [{ key: a-key-with-a-name-that-goes-on-and-on, size: 50 B, from: 2, every: 1 s }]
`;
    const withCrash = (at: number) => `${text}faults: [{ at: ${at} s, crash: 3, restart: 1 s }]\n`;
    const folder = folderWith({ "s.yaml": text, "crash.yaml": withCrash(29) });
    const { out } = await gossipsim(folder, ["compare", "s.yaml", "crash.yaml", "--no-charts", "--no-html"]);
    const compared = /all nodes, steady .*/.exec(out)![0].match(/(?:~ )?[\d.]+ \w*B\/s/g);
    await open(folder);
    const bytes = async () =>
      (await page.locator('.pins tr:has(th:text-is("all nodes, steady")) td').allInnerTexts()).map((cell) =>
        cell.replace(/\s+(?:≈|[\d.]+×)\s*$/, "").replace(/\s/g, " "),
      );
    expect(await bytes()).not.toContain(compared![0]);
    for (let pins = 1; pins <= 7; pins++) {
      await button("Pin result").click();
      await page.locator("#yaml").fill(withCrash(30 - pins));
      expect(await state()).toBe("done");
      expect((await bytes()).slice(0, 2)).toEqual(compared);
      expect(await page.locator('.pins th:text-is("all nodes, steady")').count()).toBe(1);
      for (const selector of ["html", ".pins"])
        expect(await page.locator(selector).evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
    }
    await expectReproduced(folder);
  });

  test("works by keyboard at 390 px, with the files that the scenario names", async () => {
    const folder = folderWith({ "s.yaml": "extends: base/b.yaml\nseed: 3\n" });
    mkdirSync(join(folder, "base"));
    writeFileSync(join(folder, "base/b.yaml"), small.replace("star", "{ file: g.dot }"));
    writeFileSync(join(folder, "base/g.dot"), "graph { 1 -- 2 -- 3 -- 4 -- 5 -- 6 -- 7 -- 8 -- 1 }");
    await open(folder, 390);
    for (const [target, key] of [
      [field("latency slider"), "ArrowRight"],
      [button("Crash node"), "Space"],
      [button("Pin result"), "Enter"],
    ] as const) {
      for (let tabs = 0; !(await target.evaluate((element) => element === document.activeElement)); tabs++) {
        expect(tabs).toBeLessThan(30);
        await page.keyboard.press("Tab");
      }
      await page.keyboard.press(key);
      await state();
    }
    expect(await yaml()).toMatch(/latency: 5 ms.*crash: 2/s);
    expect(await button("unpin").count()).toBe(1);
    await expectReproduced(folder);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
    await page.evaluate(readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8"));
    expect(await page.evaluate("axe.run().then((r) => r.violations.map((v) => v.id + v.nodes[0].html))")).toEqual([]);
  });

  test("a link runs no code, injects no markup and starts no huge run; a change cancels a run", async () => {
    await open(folderWith({ "s.yaml": small }));
    expect(await follow(`${small}  - module: ./a.mjs\n`)).toBe("invalid");
    expect(await page.locator(".lines .wrong").textContent()).toBe("  - module: ./a.mjs");
    expect(await page.locator("#mistakes").innerText()).toMatch(/line 8.*runs no code/s);
    const markup = '"<b id=injected>x</b>"';
    expect(await follow(`${small}faults: [{ crash: ${markup}, at: 1 s }]\n`)).toBe("invalid");
    expect(await page.locator("#injected").count()).toBe(0);
    expect(await follow(small.replace("update", markup))).toBe("done");
    expect(await page.locator("#injected").count()).toBe(0);

    for (const huge of [
      small.replace("nodes: 8", "nodes: 2000"),
      `${small}seeds: 9999\n`,
      small.replace("8 s", "900 h"),
    ])
      expect(await follow(huge)).toBe("large");
    await button("Run anyway").click();
    await page.locator("progress[value]").waitFor();
    await page.locator("#yaml").fill(small);
    expect(await state()).toBe("done");
    await expect.poll(() => page.workers().length).toBe(1);
    expect(await follow(small.replace("8 s", "800 h"))).toBe("large");
  });
});
