import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { lacksTool } from "../../machine.ts";
import { useChromium, writtenReport } from "./chromium.ts";

const regions = `duration: 50 s
nodes: 12
network: { sites: { names: [eu, us], latency: 40 ms, within: 0.5 ms } }
workload: [{ key: "load:{node}", every: 10 s, size: 64 B }]
faults: [{ partition: [eu, us], at: 20 s, for: 10 s }]`;

const ring = (key: string, faults: string) => `duration: 50 s
cluster: { nodes: 12, overlay: ring }
network: { latency: 5 ms }
workload: [{ key: "${key}", every: 1 s, size: 64 B }]
faults: [${faults}]`;

const partition = "{ partition: [1-6, rest], at: 20 s, for: 15 s }";

describe.skipIf(lacksTool("chromium"))("a page in use", () => {
  const { newPage } = useChromium();

  async function visit(address: string, width = 1280): Promise<Page> {
    const page = await newPage(width, 800);
    await page.goto(address);
    return page;
  }

  const written = (text: string, command: string, ...flags: string[]) =>
    writtenReport(text, command, "--no-charts", ...flags);

  async function type(page: Page, label: string, text: string): Promise<void> {
    await page.getByLabel(label, { exact: true }).first().fill(text);
    await page.keyboard.press("Enter");
  }

  const fact = (page: Page, term: string) => page.locator(`.inspector dt:text-is("${term}") + dd`);
  const clock = (page: Page) => page.locator(".clock").inputValue();

  /** Whether nothing covers or clips its first and its last line. */
  const isInSight = (element: Locator) =>
    element.evaluate((one) => {
      const { left, top, bottom } = one.getBoundingClientRect();
      return [top + 3, bottom - 3].every((y) => one.contains(document.elementFromPoint(left + 3, y)));
    });

  test.each([
    ["gets it after a healing", ring("event:{seq}", partition), "", ["Received"]],
    ["gets the update that crosses a partition", regions, "", ["Received"]],
    ["skips it", ring("k", partition), "#t=45s&key=k&published=22s", ["Received", "Skipped"]],
    ["misses it", ring("k", partition.replace(", for: 15 s", "")), "", ["Missed", "Received"]],
    ["gets it after a restart", ring("k", "{ crash: 3, at: 20 s, restart: 5500 ms }"), "", ["Received"]],
  ])("each node says what the exported events say, if it %s", async (_, text, hash, kinds) => {
    const { cwd, address } = await written(text, "run", "--export", "events.jsonl");
    const page = await visit(address + hash);
    const key = await page.getByLabel("follow a key").inputValue();
    const shown = Number.parseFloat(await fact(page, "published").innerText());
    const events = readFileSync(join(cwd, "events.jsonl"), "utf8")
      .split("\n")
      .flatMap((line) => (line.includes(`"key":"${key}"`) ? JSON.parse(line) : []));
    // An event names no version, but a node passes on what it holds.
    const held = new Map<number, number>();
    const stores = events
      .filter(({ event }) => event === "published" || event === "stored")
      .map(({ node, time, from }) => ({
        node,
        time,
        from,
        version: held.set(node, from ? held.get(from)! : time).get(node)!,
      }));
    const published = stores.find(({ from, time }) => !from && Math.abs(time / 1e9 - shown) < 0.006)!;
    expect(published.time / 1e9).toSatisfy((time) => time >= 20 && time < 35);

    // The followed update stays the same, however many follow it.
    await type(page, "time", "49");
    const outcomes: string[] = [];
    for (let node = 1; node <= 12; node++) {
      const first = stores.find((store) => store.node === node && store.version >= published.time);
      const kind = !first
        ? "Missed"
        : first.version > published.time
          ? "Skipped"
          : first.from
            ? "Received"
            : "Published";
      const how = first
        ? `.* at ${(first.time / 1e9).toFixed(2)} s${first.from ? ` from node ${first.from}\\b` : ""}`
        : "";
      await type(page, "select a node", String(node));
      await expect
        .poll(() => page.locator(".inspector").textContent())
        .toMatch(new RegExp(`^Node ${node}×${kind} ${key}${how}.*Key ${key}×`));
      expect(await isInSight(page.locator(".outcome"))).toBe(true);
      outcomes.push(kind);
    }
    expect([...new Set(outcomes)].sort()).toEqual(["Published", ...kinds].sort());
    const count = (kind: string) => outcomes.filter((one) => one === kind).length;
    const received = count("Received") + 1;
    expect(await fact(page, "received by").innerText()).toBe(`${received} of 12 nodes so far, ${received} in total`);
    for (const kind of ["Skipped", "Missed"])
      expect(await fact(page, `${kind.toLowerCase()} by`).allInnerTexts()).toEqual(
        count(kind) > 0 ? [`${count(kind)} of 12 nodes`] : [],
      );

    const last = stores.findLast(
      (store, index) =>
        store.version === published.time &&
        stores.findIndex(({ node, version }) => node === store.node && version === store.version) === index,
    )!;
    await page.getByText("slow motion").click();
    await expect.poll(() => clock(page)).toBe(`${(last.time / 1e9).toFixed(2)} s`);
  });

  test("selecting a node adds nothing in the colour of the update's path, and shows its answer on a phone", async () => {
    const page = await visit(`${(await written(regions, "run")).address}#t=45s&key=load:7`, 390);
    const bluePixels = () =>
      page.locator(".stage canvas").evaluate((canvas) => {
        const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
        return data.filter((red, at) => at % 4 === 0 && data[at + 2] - red > 100).length;
      });
    const before = await bluePixels();
    expect(before).toBeGreaterThan(200);
    await page.setViewportSize({ width: 390, height: 560 });
    await type(page, "select a node", "9");
    await page.locator(".outcome").waitFor();
    expect(await isInSight(page.locator(".outcome"))).toBe(true);
    // The ring around the node is three pixels wide.
    expect(await bluePixels()).toBeLessThan(before + 3 * 2 * Math.PI * 10);
  });

  test("buttons take a slow click and the keyboard while it plays", async () => {
    const page = await visit(`${(await written(regions, "run")).address}#t=41s&key=load:7&published=25s&speed=1ms`);
    const published = await fact(page, "published").innerText();
    const button = await page.getByRole("button", { name: "publication" }).elementHandle();
    await page.locator(".play").click();
    await button!.click({ delay: 600 });
    await expect.poll(async () => published.startsWith(await clock(page))).toBe(true);

    await page.getByLabel("speed").selectOption("10 ms/s");
    await page.locator(".play").click();
    await page.getByLabel("stop following the key").focus();
    for (const label of ["▶ slow motion", "previous update", "publication", "next update"]) {
      await page.keyboard.press("Tab");
      const heading = page.getByText(/^Cluster at/);
      const before = await heading.textContent();
      await expect.poll(() => heading.textContent()).not.toBe(before);
      expect(await page.evaluate("document.activeElement.textContent")).toBe(label);
    }
    await page.keyboard.press("Enter");
    await expect.poll(() => fact(page, "published").innerText()).not.toBe(published);
  });

  test("Space plays after a click or an entered time, and presses a button that Tab has reached", async () => {
    const page = await visit(`${(await written(regions, "run")).address}#t=21s&key=load:7&speed=1ms`);
    const [slider, play] = [page.locator(".slider"), page.locator(".play")];
    const span = () => slider.evaluate(({ min, max }) => Math.round((max - min) / 1e9));
    for (const use of [
      () => page.getByText("next update").click(),
      () => type(page, "time", "3 s"),
      () => page.getByLabel("zoom in (+)").click(),
    ]) {
      await use();
      for (const title of ["pause (space)", "play (space)"]) {
        await page.keyboard.press("Space");
        await expect.poll(() => play.getAttribute("title")).toBe(title);
      }
    }
    expect(await span()).toBe(25);
    for (const key of ["Tab", "Space"]) await page.keyboard.press(key);
    await expect.poll(span).toBe(50);
    expect(await play.getAttribute("title")).toBe("play (space)");
  });

  test("a chosen key is legible and under way, and the zoomed timeline follows the clock", async () => {
    const page = await visit(`${(await written(ring("event:{seq}", partition), "run")).address}#t=3s`);
    await page.getByLabel("zoom in (+)").click({ clickCount: 3 });
    await type(page, "follow a key", "event:40");
    await expect.poll(() => fact(page, "received by").innerText()).toMatch(/^1\d of 12 nodes so far/);
    expect(await page.getByLabel("follow a key").evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
    for (const time of [10, 50, 0]) {
      await type(page, "time", `${time}`);
      await expect.poll(async () => Number(await page.locator(".slider").inputValue())).toBe(time * 1e9);
      expect(await page.locator(".strip .cursor").isVisible()).toBe(true);
    }
  });

  test("an address restores the whole view, also in an open tab", async () => {
    const { address } = await written(regions, "run");
    const page = await visit(address);
    const stateOf = (one: Page) =>
      one.locator("#viewer").evaluate((viewer) => ({
        fields: [...viewer.querySelectorAll("input, select")].map(({ value, checked, max }) => [value, checked, max]),
        text: viewer.querySelector(".inspector").textContent,
      }));
    await type(page, "time", "33");
    await expect.poll(() => page.url()).toContain("#t=33s");
    await page.getByText("Cluster at 33.00 s").waitFor();
    const plain = { url: page.url(), state: await stateOf(page) };
    await page.getByLabel("colour nodes by").selectOption("site");
    await type(page, "follow a key", "load:3");
    await page.getByLabel("arrange by path").check();
    await page.getByLabel("speed").selectOption("1 s/s");
    await page.getByLabel("zoom in (+)").click();
    await page.getByText("previous update").click();
    await type(page, "time", "40");
    await type(page, "select a node", "5");
    await expect.poll(() => page.url()).toMatch(/t=40s.*node=5/);
    const other = await visit(page.url());
    expect(await stateOf(other)).toEqual(await stateOf(page));
    await other.getByLabel("stop following the key").click();
    await expect.poll(() => other.getByLabel("colour nodes by").inputValue()).toBe("site");
    await page.goto(plain.url);
    await expect.poll(() => stateOf(page)).toEqual(plain.state);
  });

  test("the clock takes minutes, and says what it cannot read", async () => {
    const { address } = await written("nodes: 2\nduration: 15 min\nnetwork: { latency: 5 ms }", "run");
    const page = await visit(address);
    await type(page, "time", "soon");
    expect(await page.locator(".clock").evaluate((one) => one.validationMessage)).toMatch(/^Type a time/);
    await type(page, "time", "12:35");
    await expect.poll(() => page.url()).toContain("#t=755s");
    expect(await clock(page)).toBe("12:35.0");
  });

  test.each([1280, 390])("a comparison at %d px opens on its table, and a click goes to its run", async (width) => {
    const text = "protocol: memberlist-lan\nnetwork: { latency: 5 ms }\nworkload: [{ key: k, size: 9 B }]\nnodes: 4";
    const page = await visit((await written(text, "compare", "--vary", "nodes=4,8")).address, width);
    const picture = page.locator(".stage canvas").last();
    await picture.evaluate((canvas) => canvas.scrollIntoView({ block: "center" }));
    const position = await picture.evaluate((canvas) => {
      const { x: left, y: top, width, height } = canvas.getBoundingClientRect();
      for (let y = 0; y < height; y += 8)
        for (let x = 0; x < width; x += 8) {
          canvas.dispatchEvent(new PointerEvent("pointermove", { clientX: left + x, clientY: top + y }));
          if (canvas.nextSibling.textContent === "node 7") return { x, y };
        }
    });
    // Scrolling and drawing are no change of the view.
    expect(page.url()).not.toContain("#");
    await picture.click({ position });
    await expect
      .poll(() => page.locator(".outcome").allTextContents())
      .toEqual(["This run has no such node.", expect.stringMatching(/^Received k at/)]);
    expect(await isInSight(page.locator(".outcome").last())).toBe(true);
    await expect.poll(() => page.url()).toContain("node=7");
    const again = await visit(page.url(), width);
    await expect.poll(() => isInSight(again.locator(".outcome").last())).toBe(true);
  });

  test("a sweep keeps its rows' names on a phone, opens a run from its first chart, and has an address", async () => {
    const text = `nodes: 4\nnetwork: { latency: 5 ms }\nworkload: [{ key: k, size: 9 B }]
sweep: { nodes: [4, 6, 8], cluster.overlay: [line, ring, star] }`;
    const page = await visit((await written(text, "sweep")).address, 390);
    const table = page.locator(".scorecard .scroll").first();
    await table.evaluate((one) => one.scrollIntoView());
    await table.evaluate((one) => one.scrollTo(1000, 0));
    expect(await table.evaluate((one) => one.scrollLeft)).toBeGreaterThan(50);
    for (const cell of ["th[scope=rowgroup]", "th[scope=row]", "tbody tr > :last-child"])
      expect(await isInSight(table.locator(cell).first()), cell).toBe(true);

    const names = await page.getByLabel("vertical").locator("option").allTextContents();
    expect(names).toEqual([...new Set(names)]);

    // The highest marker in the first colour is the line of eight nodes.
    const chart = page.locator(".chart .plot canvas").first();
    await chart.scrollIntoViewIfNeeded();
    const [x, y] = await chart.evaluate((canvas) => {
      const { data, width } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
      const at = data.findIndex((_, at) => at % 4 === 0 && data.slice(at, at + 4).join() === "0,114,178,255") / 4;
      const box = canvas.getBoundingClientRect();
      return [box.x + ((at % width) * box.width) / width + 1, box.y + ((at / width) * box.width) / width + 3];
    });
    const [run] = await Promise.all([page.context().waitForEvent("page"), page.mouse.click(x, y)]);
    expect(await run.locator(".origin").textContent()).toMatch(/nodes 8.*line/);
    expect(await page.locator("a.open").textContent()).toBe("Open its run with seed 1");

    await page.getByLabel("vertical").selectOption("copies received");
    await page.getByLabel("only topology").selectOption("topology: star");
    await page.getByLabel("Pareto front").uncheck();
    const stateOf = (one: Page) =>
      one.locator("#plane :is(select, input)").evaluateAll((all) => all.map(({ value, checked }) => checked ?? value));
    const other = await visit(`${page.url().split("#")[0]}#point=2&x=1000&axis1=0`);
    expect(await other.getByLabel("horizontal").inputValue()).not.toBe("");
    await other.goto(page.url());
    await expect.poll(() => stateOf(other)).toEqual(await stateOf(page));
  });
});
