import { describe, expect, test } from "vitest";
import { second } from "../../../src/kernel/time.ts";
import { paragraph } from "../../../src/report/blocks/blocks.ts";
import { html } from "../../../src/report/html/markup.ts";
import { packData, renderPage } from "../../../src/report/html/page.ts";
import { addressOfView, viewOfAddress } from "../../../src/report/web/address.ts";
import { clockText, parseTime, ticksOf } from "../../../src/report/web/clock-text.ts";
import { layoutNodes } from "../../../src/report/web/layout.ts";
import { frontsOf } from "../../../src/report/web/sweep-fronts.ts";
import fc from "../../property.ts";

describe("markup", () => {
  test("inserted values are always text", () => {
    const hostile = `"><img src=x onerror="alert('1')">&amp;`;
    const { text } = html`<p title="${hostile}">${[hostile, html`<b>${1}</b>`]}</p>`;
    expect(text.match(/<[^>]*>/g)).toEqual([expect.stringMatching(/^<p title="[^"<>]*">$/), "<b>", "</b>", "</p>"]);
  });

  test("a scenario's name cannot contain template placeholders or replacement patterns", () => {
    const template = "<title><!--title--></title>{{kind}}<!--body--><!--data-->";
    const name = "<!--data-->$& {{kind}} $1";
    const data = () => [["a", packData({}, {})] as const];
    const page = renderPage(template, { title: name, kind: "run", body: paragraph(name), data });
    expect(page.match(/<script/g)).toHaveLength(1);
    expect(page).toContain("$&#38; {{kind}} $1");
  });
});

describe("an address", () => {
  test("restores the whole view", () => {
    const usual = { from: 0, to: 60 * second, colour: "known", isByPath: true };
    const followed = { key: "store:4 <b>&=#+%3A", published: 3 * second + 1 };
    const looks = { colour: "site", isByPath: false, speed: 1e6 };
    const view = { time: 3.2 * second, from: second, to: 5 * second, node: 17, ...followed, ...looks };
    expect(viewOfAddress(addressOfView({ ...view, link: null }, usual))).toEqual(view);
  });

  test("can be written by hand", () => {
    expect(viewOfAddress("#t=3.2s&node=17&key=store:4")).toEqual({ time: 3.2 * second, node: 17, key: "store:4" });
    expect(viewOfAddress("#t=soon&node=x&link=3-17&from=5s&to=1s")).toEqual({ link: [3, 17] });
  });
});

test.each([
  [0, 2, 4, "0.0 s|0.5 s|1.0 s|1.5 s|2.0 s"],
  [0, 1800, 4, "0:00|10:00|20:00|30:00"],
  [590, 700, 5, "10:00|10:30|11:00|11:30"],
  [719, 720, 2, "11:59.0|11:59.5|12:00.0"],
  [0, 7200, 3, "0:00:00|1:00:00|2:00:00"],
])("an axis from %d to %d s has round times in one form", (from, to, count, labels) => {
  const ticks = ticksOf({ from: from * second, to: to * second }, count);
  expect(ticks.map(({ label }) => label).join("|")).toBe(labels);
});

test("the clock takes what it shows, and durations", async () => {
  const moment = fc.integer({ min: 0, max: 4e14 });
  await fc.assert(
    fc.property(moment, fc.integer({ min: 1e6, max: 4e14 }), (from, span) => {
      const text = clockText(from, { from, to: from + span });
      expect(text).not.toMatch(/:60/);
      expect(Math.abs((parseTime(text) ?? Number.NaN) - from)).toBeLessThanOrEqual(span / 1000);
    }),
  );
  const typed = ["800 ms", "2", "1.5 s", "12:35", "x", "1:", "1.2.3"];
  expect(typed.map(parseTime)).toEqual([0.8 * second, 2 * second, 1.5 * second, 755 * second, null, null, null]);
});

test.each([
  [1, 10],
  [2, 20],
  [13, 15],
  [40, 1],
])("%i sites of %i nodes fit into the picture, and do not overlap", (sites, nodes) => {
  const layout = layoutNodes({
    width: 900,
    height: 560,
    siteNames: Array.from({ length: sites }, (_, site) => `s${site}`),
    siteX: Array.from({ length: sites }, (_, site) => (site * 7919) % 101),
    siteY: Array.from({ length: sites }, (_, site) => (site * 104_729) % 103),
    nodeSite: Array.from({ length: sites * nodes }, (_, node) => node % sites),
  });
  const { x, y, sites: circles } = layout;
  for (let node = 1; node < x.length; node++) {
    expect(x[node]).toBeGreaterThan(0);
    expect(x[node]).toBeLessThan(900);
    expect(y[node]).toBeGreaterThan(0);
    expect(y[node]).toBeLessThan(560);
  }
  for (const [index, a] of circles.entries())
    for (const b of circles.slice(index + 1))
      expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(0.9 * (a.radius + b.radius));
});

test("the page of a sweep marks a Pareto front only if some point is not on it", () => {
  const point = { mayBeOptimal: true, censored: [], levels: [] };
  const marked = (...places: number[][]) => {
    const shown = places.map(([x, y]) => ({ point, x, y }));
    return frontsOf({ axes: [] } as never, shown as never, { x: 0, y: 1 } as never).flat().length;
  };
  expect(marked([1, 2], [2, 1])).toBe(0);
  expect(marked([1, 2], [2, 1], [3, 3])).toBe(2);
});
