import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterEach, describe, expect, test } from "vitest";
import { folderWith, gossipsim } from "../../cli/support.ts";
import { lacksTool } from "../../machine.ts";
import { useChromium, violationsOn } from "../../report/web/chromium.ts";

const small = `name: small # kept
duration: 8 s
cluster: { nodes: 8, overlay: star }
network: { sites: { latency: 2 ms } }
workload:
  - use: cockroach-2.1
  - { key: update, size: 50 B, from: 2, every: 1 s }
`;

/** It leaves its times to `auto`. */
const auto = `version: 2
name: small
nodes: 5  # five
network: { latency: 5 ms }
protocol: memberlist-lan
workload: [{ key: config, size: 200 B }]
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
  const { newPage, problems } = useChromium();
  let page: Page;
  afterEach(() => expect(problems).toEqual([]));

  const state = () => page.locator("[data-state]:not([data-state=running])").getAttribute("data-state");
  const field = (label: string) => page.getByLabel(label, { exact: true });
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const yaml = () => page.locator("#yaml").inputValue();

  async function enter(label: string, value: string) {
    await field(label).fill(value);
    await page.keyboard.press("Enter");
  }

  /** The cells' texts once the run has ended, without ratios and buttons. */
  async function cells(selector: string) {
    await state();
    const texts = await page.locator(selector).allInnerTexts();
    return texts.map((text) =>
      text
        .replace(/\s+(?:≈|[\d.]+×)\s*$|unpin/, "")
        .replace(/\s/g, " ")
        .trim(),
    );
  }
  const columns = () => cells(".pins thead .number");
  const row = (label: string) => cells(`.pins tr:has(th:text-is("${label}")) td`);

  async function open(folder: string, width = 1400, files = ["s.yaml"]) {
    expect(await gossipsim(folder, ["play", ...files])).toMatchObject({ code: 0, out: "playground.html\n" });
    page = await newPage(width, 900);
    page.setDefaultTimeout(200_000);
    // On a busy machine, the page's 30 s limit for an unconfirmed run must not end a small one.
    await page.addInitScript(
      "{ const set = setTimeout; window.setTimeout = (f, ms) => set(f, ms >= 30000 ? 1e6 : ms); }",
    );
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
    expect(await yaml()).toContain("protocol: gossipsim");
    expect(await yaml()).not.toContain("use:");
  });

  test("controls, clicks and pins give the command line's runs, and the address restores them", async () => {
    const folder = folderWith({ "s.yaml": small });
    await open(folder);
    expect(statSync(join(folder, "playground.html")).size).toBeLessThan(2.5e6);
    await button("Pin result").click();
    // The hub of a star is in the middle.
    const picture = page.locator(".stage canvas");
    const { width, height } = (await picture.boundingBox())!;
    await picture.click({ position: { x: width / 2, y: height / 2 + 7 } });
    expect(await yaml()).toContain("{ crash: 1, at: 4 s }");
    await expectReproduced(folder);
    expect(await columns()).toEqual(["no faults", "crash 1 at 4 s (incomplete)"]);

    await button("remove crash 1 at 4 s").click();
    await button("Partition").click();
    await field("protocol").selectOption("memberlist-lan");
    await field("topology").selectOption("ring");
    for (const [label, value] of Object.entries({ nodes: "6", "packet loss": "5", "fan-out": "2" }))
      await enter(label, value);
    const fingerprint = await expectReproduced(folder);
    for (const part of ["# kept", "[ [ 1-3 ], [ rest ] ]", "loss: 5 %", "gossipNodes: 2"])
      expect(await yaml()).toContain(part);
    await page.reload();
    expect(await page.locator("#fingerprint").innerText()).toBe(fingerprint);
  });

  test("pin, edit, open the link: a result follows from its text alone", async () => {
    const folder = folderWith({ "s.yaml": auto });
    await open(folder);
    const [alone] = await row("update time");
    expect(alone).toMatch(/^[\d.]+ ms$/);
    await button("Pin result").click();
    await enter("latency", "100");
    await button("Pin result").click();
    await page.locator("#yaml").fill(auto.replace("200 B", "400 B"));
    await expectReproduced(folder);
    const seen = async () => [await state(), await yaml(), await page.locator(".pins").innerText()];
    const sent = await seen();
    expect((await row("update time"))[0]).toBe(alone);
    expect(await columns()).toEqual([
      "latency 5 ms, config size 200 B",
      "latency 100 ms, config size 200 B",
      "latency 5 ms, config size 400 B",
    ]);
    await page.reload();
    expect(await seen()).toEqual(sent);
    const link = page.url();
    await page.goto("about:blank");
    await page.goto(link);
    expect(await seen()).toEqual(sent);

    // A pin that does not run here stays, and a large one does not start by itself.
    const pins = ["nodes: [3", small.replace("8 s", "900 h")].map((pin) => ["pin", pin]);
    await page.goto(`${link}&${new URLSearchParams(pins)}`);
    await page.getByText("This is a large run").waitFor();
    expect(await page.locator(".pins .warning").allInnerTexts()).toEqual([
      expect.stringMatching(/^pin 3.*Not run: line 1/s),
      expect.stringMatching(/^pin 4.*large run/s),
    ]);
  });

  test("every pin stays as it was, and eight columns are not clipped", async () => {
    const text = `version: 2
name: small
cluster: { nodes: 6, overlay: star }
network: { sites: { names: [a, b], latency: 2 ms } }
workload: [{ key: a-key-with-a-name-that-goes-on-and-on, size: 50 B, from: 2, every: 1 s }]
`;
    const folder = folderWith({ "s.yaml": text });
    const { out } = await gossipsim(folder, ["run", "s.yaml", "--no-charts", "--no-html"]);
    await open(folder);
    let before = await row("all nodes, steady");
    expect(out).toMatch(new RegExp(`all nodes, steady +${before[0]}`));
    for (let pins = 1; pins <= 7; pins++) {
      await button("Pin result").click();
      await page.locator("#yaml").fill(`${text}faults: [{ at: ${30 - pins} s, crash: 3, restart: 1 s }]\n`);
      const rates = await row("all nodes, steady");
      expect(rates.slice(0, pins)).toEqual(before);
      before = rates;
      for (const selector of ["html", ".pins"])
        expect(await page.locator(selector).evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
    }
    await button("Pin result").click();
    expect(await button("unpin").count()).toBe(8);
    await expectReproduced(folder);
  });

  test("Ctrl+Z undoes every step wherever the focus is, and Ctrl+Shift+Z redoes it", async () => {
    await open(folderWith({ "s.yaml": small }));
    // Beside an invalid text, the table still has the last result.
    const table = async () => ((await state()) === "done" ? page.locator(".pins thead").innerText() : "");
    const seen = async () => [await table(), await yaml(), await field("nodes").inputValue()];
    const trail = [await seen()];
    for (const step of [
      () => button("Pin result").click(),
      () => page.locator("#yaml").fill(`${small}faults: [{ crash: 2, at: 3 s }] # typed\n`),
      () => enter("nodes", "6"),
      () => enter("nodes", "many"),
      () => enter("nodes", "7"),
      () => field("latency slider").press("ArrowRight"),
      () => field("topology").press("ArrowUp"),
      () => button("Partition").click(),
      () => button("remove crash 2 at 3 s").click(),
      () => page.locator(".pins .plain").click(),
      () => button("Crash node").click(),
      () => button("Reset").click(),
      () => button("unpin").click(),
    ]) {
      await step();
      trail.push(await seen());
      expect(trail.at(-1)).not.toEqual(trail.at(-2));
      await page.keyboard.press("Control+z");
      expect(await seen()).toEqual(trail.at(-2));
      await page.keyboard.press("Control+Shift+z");
      expect(await seen()).toEqual(trail.at(-1));
    }
    for (const _ of trail) await page.keyboard.press("Control+z");
    expect(await seen()).toEqual(trail[0]);
  });

  test("a control that goes back restores what it had removed, and the columns name every fault", async () => {
    const text = `${auto.replace("memberlist-lan", "{preset: memberlist-lan, gossipNodes: 2}")}faults:
- {crash: 5, at: 9 s}  # the last one
`;
    await open(folderWith({ "s.yaml": text }));
    for (const preset of ["cockroach-25.4", "memberlist-lan"]) await field("protocol").selectOption(preset);
    for (const key of ["ArrowLeft", "ArrowRight"]) await field("nodes slider").press(key);
    await page.getByLabel("node to crash").fill("5");
    await button("Crash node").click();
    expect(await yaml()).toBe(text);
    await button("Partition").click();
    for (const nodes of ["2,000", "6"]) await enter("nodes", nodes);
    expect(await yaml()).toContain("1-3");
    expect(await columns()).toEqual([expect.stringMatching(/^crash 5 at 9 s, partition in half at/)]);
  });

  test.each([
    ["the first scenario", undefined],
    ["automatic times", auto.replace("200 B", "200 B, every: 2 s")],
  ])("a default fault needs no advice, and its fields stay as they are, with %s", async (_, text) => {
    await open(folderWith(text ? { "s.yaml": text } : {}), 1400, text ? ["s.yaml"] : []);
    const times = async () => [
      await state(),
      await field("start at").inputValue(),
      await field("heals after").inputValue(),
    ];
    const before = await times();
    await button("Partition").click();
    expect(await times()).toEqual(before);
    expect(await page.locator(".pins").innerText()).toMatch(/before the fault.*update.*steady/s);
    expect(await page.locator(".results").innerText()).not.toMatch(/not steady|move the|before the fault:|needs a/);
    await field("start at").fill("7");
    await enter("duration", "15 s");
    expect((await times())[1]).toBe("7");
    await button("Partition").click();
    expect(await yaml()).toContain("at: 7 s");
  });

  test("during a mistake, the status names its line, controls refuse, and Download saves the editor", async () => {
    await open(folderWith({ "s.yaml": small }));
    const wrong = `${small}seed: 1: 2\n`;
    await page.locator("#yaml").fill(wrong);
    expect(await state()).toBe("invalid");
    await enter("nodes", "30");
    expect(await field("nodes").inputValue()).toBe("8");
    expect(await page.locator(".status p").innerText()).toMatch(/cannot change.*line 8/);
    const [download] = await Promise.all([page.waitForEvent("download"), button("Download small.yaml").click()]);
    expect(readFileSync(await download.path(), "utf8")).toBe(wrong);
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
    expect(await violationsOn(page)).toEqual([]);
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
    await enter("duration", "700 h");
    expect(await state()).toBe("large");
    expect(await follow(small.replace("8 s", "800 h"))).toBe("large");
  });
});
