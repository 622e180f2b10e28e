import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { formatBytes, formatPercent } from "../../../src/kernel/units.ts";
import type { Report } from "../../../src/report/run/report.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";
import { lacksTool } from "../../machine.ts";
import { useChromium, violationsOn } from "./chromium.ts";
import { isTrueInFirefox } from "./firefox.ts";
import { smallScenario } from "./support.ts";

const { newPage, problems } = useChromium();

async function open(file: string, hash = ""): Promise<Page> {
  problems.length = 0;
  const page = await newPage(1400, 900);
  await page.goto(`file://${file}${hash}`);
  await page.locator(".strip, .plane .plot canvas").first().waitFor();
  return page;
}

async function reportOf(text = smallScenario): Promise<{ page: string; report: Report }> {
  const folder = folderWith({ "small.yaml": text });
  const { code, err } = await gossipsim(folder, ["run", "small.yaml", "--out", "."]);
  expect({ code, err }).toMatchObject({ code: 0 });
  const report = JSON.parse(readFileSync(join(folder, "small", "report.json"), "utf8")) as Report;
  return { page: join(folder, "small", "report.html"), report };
}

/** Clicks the first place of the picture over which the page says that. */
async function clickWhere(page: Page, hint: RegExp): Promise<void> {
  await page.locator(".stage canvas").evaluate((canvas) => canvas.scrollIntoView({ block: "end" }));
  const picture = await page.locator(".stage canvas").boundingBox();
  if (picture === null) throw new Error("no picture");
  // The search runs in the page, since a round trip for each place takes half a minute.
  const place = (await page.evaluate(`(() => {
    const { x, y, width, height } = ${JSON.stringify(picture)};
    for (let clientY = Math.round(y) + 4; clientY < y + height; clientY += 16)
      for (let clientX = Math.round(x) + 4; clientX < x + width; clientX += 16) {
        document.querySelector(".stage canvas").dispatchEvent(new PointerEvent("pointermove", { clientX, clientY }));
        if (${hint}.test(document.querySelector(".picture .hint").textContent)) return [clientX, clientY];
      }
    return null;
  })()`)) as [number, number] | null;
  if (place === null) throw new Error(`no place of the picture says ${hint}`);
  await page.mouse.move(...place);
  expect(await page.locator(".picture .hint").textContent()).toMatch(hint);
  await page.mouse.click(...place);
}

/** In the page: a pixel in the colour of the first level. */
const placeOfPoint = `(() => {
  const canvas = document.querySelector(".plane .plot canvas");
  const { data, width, height } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  const scale = canvas.getBoundingClientRect().width / width;
  const places = [];
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++) {
      const at = 4 * (y * width + x);
      if (data[at] === 0x00 && data[at + 1] === 0x72 && data[at + 2] === 0xb2) places.push({ x: x * scale, y: y * scale });
    }
  return places[places.length >> 1];
})()`;

const shownValue = (page: Page, term: string) =>
  page.locator(`.inspector dt:text-is("${term}") + dd`).first().textContent();

describe.skipIf(lacksTool("chromium"))("the interactive report in Chromium", () => {
  test("opens from a file without requests, and shows the report's values for times, nodes and keys", async () => {
    const { page: file, report } = await reportOf();
    const page = await open(file);
    const run = report.runs[0];
    // It opens on the scenario's own key, as that spreads.
    expect(await page.getByLabel("follow a key").inputValue()).toBe("hello:1");
    expect(await page.locator(".clock").inputValue()).toMatch(/^2\.0\d\d s$/);
    for (const isByPath of [true, false]) {
      await page.getByLabel("arrange by path").setChecked(isByPath);
      await expect.poll(() => page.locator(".publisher").isVisible()).toBe(isByPath);
      expect(await page.locator(".phases").isVisible()).toBe(!isByPath);
    }
    expect(await shownValue(page, "membership known")).toBe("100 %");

    await page.locator(".slider").focus();
    await page.keyboard.press("End");
    await expect
      .poll(() => shownValue(page, "connections open"))
      .toBe(String(run?.measurements.connections.overlay.edges.length));
    await page.keyboard.press("Home");
    await expect.poll(() => shownValue(page, "connections open")).toBe("0");

    await page.getByLabel("select a node").fill("5");
    await page.keyboard.press("Enter");
    const sent = run?.measurements.bytes.sentPerNode[4] ?? 0;
    await expect.poll(() => shownValue(page, "whole run")).toContain(`${(sent / 1024).toPrecision(3)} KiB sent`);

    await page.getByLabel("follow a key").fill("hello:1");
    await page.keyboard.press("Enter");
    await page.getByLabel("time", { exact: true }).first().fill("2.9 s");
    await page.keyboard.press("Enter");
    await expect.poll(() => shownValue(page, "received by")).toContain("6 of 6 nodes so far");
    await expect.poll(() => page.url()).toContain("#t=2900ms&node=5&key=hello:1&published=2s");

    const again = await open(file, "#t=3.5s&node=2&key=hello:1");
    expect(await again.locator(".inspector").textContent()).toContain("Node 2");
    expect(problems).toEqual([]);
  });

  test("shows the numbers of series.csv, report.json and the terminal during and after faults, also on a phone", async () => {
    const faults = "faults: [{ at: 6 s, powerOff: [west], restart: 12 s }, { at: 24 s, powerOff: [1, 2] }]";
    const text = smallScenario
      .replace("duration: 6 s", 'duration: 40 s\nmeasure: { keys: "*" }')
      .replace(/^faults:.*/ms, faults);
    const folder = folderWith({ "small.yaml": text });
    const { out } = await gossipsim(folder, ["run", "small.yaml", "--out", ".", "--no-charts", "--verbose"]);
    const read = (name: string) => readFileSync(join(folder, "small", name), "utf8");
    const { metrics } = (JSON.parse(read("report.json")) as Report).runs[0]!;
    const rows = read("series.csv")
      .trimEnd()
      .split("\n")
      .slice(1)
      .map((line) => line.split(",").map(Number));
    const page = await open(join(folder, "small", "report.html"));
    await page.setViewportSize({ width: 390, height: 800 });
    // The replay has all its charts on a page without figures.
    const html = read("report.html").replace(/<!--figures-->.*<!--\/figures-->/s, "");
    writeFileSync(join(folder, "small", "report.html"), html);
    await page.reload();
    for (const title of ["Membership", "Payload by component", "Connections"]) {
      const panel = page.locator(`.panel:has(figcaption:text-is("${title}"))`);
      await panel.scrollIntoViewIfNeeded();
      await panel.locator(".cursor").waitFor();
    }
    const legend = (title: string) =>
      page.locator(`.panel:has(figcaption:text-is("${title}")) .value`).first().textContent();
    const shown = () =>
      Promise.all([
        ...["membership known", "wire bytes", "connections open"].map((term) => shownValue(page, term)),
        ...["Membership", "Payload by component", "Connections"].map(legend),
        page.locator(".phase-open .value").textContent(),
      ]);
    for (const second of [6, 7, 15, 18, 19, 24, 26, 35, 40]) {
      const [, , infos = 0, , , , wire = 0, share = 0, connections] = rows[second - 1]!;
      const [known, open] = [formatPercent(share), String(connections)];
      await page.evaluate(`location.replace("#t=${second}s")`);
      await expect
        .poll(shown, { message: `at ${second} s` })
        .toEqual([known, `${formatBytes(wire)}/s`, open, known, `${formatBytes(infos)}/s`, open, open]);
    }
    expect(rows.at(-1)?.slice(7, 9)).toEqual([metrics["membership.share"], metrics["overlay.edges"]]);
    const terminal = out.replace(/\s+/g, " ");
    expect(terminal).toContain(`${metrics["overlay.edges"]} open at the end`);
    const said = await page.locator(".faults > ul strong, .faults > ul span").allTextContents();
    expect(said.length).toBeGreaterThan(8);
    for (const part of said) expect(terminal).toContain(part);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
    expect(problems).toEqual([]);
  });

  test("shows the same state when seeking forwards and backwards", async () => {
    const { page: file } = await reportOf();
    const pictureAt = async (page: Page, times: readonly string[]) => {
      for (const time of times) {
        await page.evaluate(`location.replace("#t=${time}")`);
        await expect.poll(() => page.locator(".clock").inputValue()).toBe(`${Number.parseFloat(time).toFixed(3)} s`);
      }
      // The clock is written in the frame in which the picture is drawn.
      return page
        .locator(".stage canvas")
        .evaluate((canvas) => (canvas as unknown as { toDataURL(): string }).toDataURL());
    };
    const page = await open(file);
    const fromBefore = await pictureAt(page, ["0s", "3.2s"]);
    expect((await pictureAt(page, ["6s", "3.2s"])) === fromBefore).toBe(true);
    expect((await pictureAt(page, ["4.6s"])) === fromBefore).toBe(false);
  });

  test("goes to a new address although it writes its own at the same moment", async () => {
    const page = await open((await reportOf()).page);
    await page.evaluate(`location.replace("#t=3.2s"); history.replaceState(null, "", "#t=1s")`);
    await expect.poll(() => page.locator(".clock").inputValue()).toBe("3.200 s");
    await expect.poll(() => page.url()).toContain("#t=3200ms");
  });

  test("shows a node, a connection or a failed link on a click", async () => {
    const { page: file } = await reportOf(
      smallScenario.replace("{ partition: [[west], [east]], at", "{ linkDown: { between: [west, east] }, at"),
    );
    const page = await open(file, "#t=3.3s");
    expect(Number(await page.locator(".phase-cut .value").textContent())).toBeGreaterThan(0);
    for (const [hint, heading] of [
      [/^node 4/, /^Node 4/],
      [/^\d+ → \d+$/, /^Connection \d+ → \d+/],
    ] as const) {
      await clickWhere(page, hint);
      await expect.poll(() => page.locator(".inspector h3").first().textContent()).toMatch(heading);
    }
    expect(problems).toEqual([]);
  });

  test("shows each thing once", async () => {
    const titlesOf = async (text: string) => {
      const page = await open((await reportOf(text)).page);
      expect(await page.locator(".panel:visible, [data-figure=topology]").count()).toBe(0);
      // The recording also holds updates that the scorecard does not count.
      expect(await page.locator(".inspector").textContent()).not.toMatch(/update\d+ of/);
      const titles = (await page.locator("figure:is(.chart, .panel) figcaption").allTextContents()).join("\n");
      return [/^update times.*/gim, /^membership.*/gim, /^(wire bytes per second b|payload by component).*/gim].map(
        (subject) => titles.match(subject),
      );
    };
    expect(await titlesOf(smallScenario)).toEqual([
      [expect.stringContaining("update times over the run")],
      [expect.any(String)],
      [expect.stringContaining("bandwidth")],
    ]);
    const [updates] = await titlesOf(smallScenario.replace(/^faults:.*/ms, ""));
    expect(updates).toEqual([expect.stringContaining("Update times of hello:1")]);
  });

  test("draws every chart, and shows pictures on paper and without scripts instead", async () => {
    const { page: file } = await reportOf();
    const page = await open(file);
    // Whoever takes a picture of a page or prints it does so when it has loaded.
    await page.reload({ waitUntil: "load" });
    await page.setViewportSize({ width: 1400, height: 4000 });
    await page.getByText("More charts").click();
    const charts = await page.locator(".panel").count();
    expect(charts).toBeGreaterThan(5);
    await expect.poll(() => page.locator(".panel .cursor:visible").count()).toBe(charts);
    const isVisible = async (page: Page) =>
      Promise.all([".pictures img", ".panel canvas"].map((each) => page.locator(each).first().isVisible()));
    expect(await isVisible(page)).toEqual([false, true]);
    await page.emulateMedia({ media: "print" });
    expect(await isVisible(page)).toEqual([true, false]);

    const still = await newPage(1280, 720, { javaScriptEnabled: false });
    await still.goto(`file://${file}`);
    expect(await isVisible(still)).toEqual([true, false]);
  });

  test("escapes hostile names", async () => {
    const name = `</script><script>alert(1)</script><img src=x onerror=alert(2)>`;
    const text = smallScenario
      .replace("Does the page show what happened?", `'${name}'`)
      .replace('key: "hello:1"', `key: '${name}:1'`)
      .replaceAll("name: west", `name: '${name}'`)
      .replaceAll("[[west]", `[['${name}']`);
    const { page: file } = await reportOf(text);
    const page = await open(file, `#t=2.9s&key=${encodeURIComponent(`${name}:1`)}`);
    expect(await page.locator(".question").textContent()).toBe(name);
    expect(await page.locator(".inspector h3 code").textContent()).toBe(`${name}:1`);
    expect(await page.locator("img:not(.pictures img)").count()).toBe(0);
    expect(problems).toEqual([]);
  });

  test("has no serious accessibility issues in axe, in the light and dark themes", async () => {
    const { page: file } = await reportOf();
    for (const colorScheme of ["light", "dark"] as const) {
      const page = await newPage(1280, 720, { colorScheme, bypassCSP: true });
      await page.goto(`file://${file}`);
      await page.locator(".strip").waitFor();
      const violations = await violationsOn(page);
      expect(violations.filter(({ impact }) => impact === "serious" || impact === "critical")).toEqual([]);
    }
  });

  test("compares two runs side by side, starting at their first difference", async () => {
    const folder = folderWith({ "small.yaml": smallScenario });
    await gossipsim(folder, "compare small.yaml --set protocol.batchDelay=10ms --out . --no-charts".split(" "));
    const [report = ""] = readdirSync(folder).filter((name) => name.startsWith("small-vs-"));
    const page = await open(join(folder, report, "report.html"));
    expect(await page.locator(".stage canvas").count()).toBe(2);
    const { firstDifference } = JSON.parse(readFileSync(join(folder, report, "comparison.json"), "utf8"));
    expect(await page.locator("#viewer").getAttribute("data-difference")).toBe(String(firstDifference.time));
    expect(problems).toEqual([]);
  });

  test("opens the run of a sweep's point on a click, or shows the command for it", async () => {
    const sweep = "sweep: { protocol.batchDelay: [0 ms, 20 ms], metrics: [dissemination.t99.p50, bytes.total] }\n";
    const folder = folderWith({ "small.yaml": smallScenario + sweep });
    await gossipsim(folder, ["sweep", "small.yaml", "--out", ".", "--no-charts"]);
    const file = join(folder, "small-sweep", "report.html");
    const page = await open(file);
    const { x, y } = (await page.evaluate(placeOfPoint)) as { x: number; y: number };
    const opened = page.context().waitForEvent("page");
    await page.locator(".plane .plot canvas").click({ position: { x, y } });
    const run = await opened;
    await run.locator(".strip").waitFor();
    expect(run.url()).toMatch(/small-sweep\/point-[12]\.html/);
    expect(await run.locator(".origin").textContent()).toMatch(/^small: sweep › protocol.batchDelay (0|20) ms$/);
    await expect.poll(() => page.url()).toMatch(/#point=[12]$/);
    // The way back leads to the point.
    expect(await run.locator(".origin a").getAttribute("href")).toBe(`report.html${new URL(page.url()).hash}`);
    expect(problems).toEqual([]);

    await gossipsim(folder, ["sweep", "small.yaml", "--out", ".", "--no-charts", "--pages", "0"]);
    const without = await open(file, "#point=2");
    expect(await without.locator(".inspector dd").first().textContent()).toBe("20 ms");
    expect(await without.locator(".inspector .command").textContent()).toBe(
      "npx gossipsim run small.yaml --seed 1 --set 'protocol.batchDelay=20 ms' --open",
    );
    expect(problems).toEqual([]);
  });
});

test.skipIf(lacksTool("firefox-esr"))("Firefox shows the interactive part as well", async () => {
  const address = `file://${(await reportOf()).page}`;
  const expression = `document.querySelectorAll(".panel canvas").length > 5
    && document.querySelector(".inspector").textContent.includes("of 6 nodes so far, 6 in total")
    && document.querySelector("#viewer > .warning") === null`;
  expect(await isTrueInFirefox("firefox-esr", { profile: folderWith(), address, expression })).toBe(true);
});
