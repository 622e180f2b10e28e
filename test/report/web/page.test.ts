import { describe, expect, test } from "vitest";
import { second } from "../../../src/kernel/time.ts";
import { html } from "../../../src/report/html/markup.ts";
import { packData, renderPage } from "../../../src/report/html/page.ts";
import { addressOfView, viewOfAddress } from "../../../src/report/web/address.ts";
import { parseTime, tickText } from "../../../src/report/web/clock-text.ts";
import { layoutNodes } from "../../../src/report/web/layout.ts";

describe("markup", () => {
  test("inserted values are always text", () => {
    const hostile = `"><img src=x onerror="alert('1')">&amp;`;
    const { text } = html`<p title="${hostile}">${[hostile, html`<b>${1}</b>`]}</p>`;
    expect(text.match(/<[^>]*>/g)).toEqual([expect.stringMatching(/^<p title="[^"<>]*">$/), "<b>", "</b>", "</p>"]);
  });

  test("a scenario's name cannot contain template placeholders or replacement patterns", () => {
    const template = "<title><!--title--></title>{{kind}}<!--body--><!--data-->";
    const name = "<!--data-->$& {{kind}} $1";
    const data = new Map([["a", packData({}, {})]]);
    const page = renderPage(template, { title: name, kind: "run", body: html`${name}`, data });
    expect(page.match(/<script/g)).toHaveLength(1);
    expect(page).toContain("$&#38; {{kind}} $1");
  });
});

describe("an address", () => {
  const view = {
    time: 3.2 * second,
    from: second,
    to: 5 * second,
    node: 17,
    link: null,
    key: "store:4 <b>&=#",
    colour: "known",
    isPlaying: false,
    speed: null,
  } as const;

  test("restores the time, node and key", () => {
    const { time, from, to, node, key } = view;
    expect(viewOfAddress(addressOfView(view, 60 * second))).toEqual({ time, from, to, node, key });
  });

  test("can be written by hand", () => {
    expect(viewOfAddress("#t=3.2s&node=17&key=store:4")).toEqual({ time: 3.2 * second, node: 17, key: "store:4" });
    expect(viewOfAddress("#t=soon&node=x&link=3-17&from=5s&to=1s")).toEqual({ link: [3, 17] });
  });
});

test("times have the displayed precision, and are read as typed", () => {
  expect([
    tickText(1.5 * second, 0.1 * second),
    tickText(20 * second, 5 * second),
    tickText(723.5 * second, second / 2),
  ]).toEqual(["1.5 s", "20 s", "12:03.5"]);
  expect(["800 ms", "2", "1.5 s", "x"].map(parseTime)).toEqual([0.8 * second, 2 * second, 1.5 * second, null]);
});

test.each([
  [1, 10],
  [2, 20],
  [13, 15],
  [40, 1],
])("%i sites of %i nodes fit into the picture, and do not overlap", (sites, nodes) => {
  const {
    x,
    y,
    sites: circles,
  } = layoutNodes({
    width: 900,
    height: 560,
    siteNames: Array.from({ length: sites }, (_, site) => `s${site}`),
    siteX: Array.from({ length: sites }, (_, site) => (site * 7919) % 101),
    siteY: Array.from({ length: sites }, (_, site) => (site * 104_729) % 103),
    nodeSite: Array.from({ length: sites * nodes }, (_, node) => node % sites),
  });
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
