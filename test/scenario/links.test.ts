import { describe, expect, test } from "vitest";
import { testRefusals } from "./refusals.ts";
import { parse, refusal } from "./support.ts";

const network = (links: string, rest = "") =>
  `name: x\nduration: 60 s\ncluster: { nodes: 3 }\nnetwork:\n  sites: { names: [west, east, south], latency: 20 ms }\n${rest}  links: ${links}\n`;
const limit = (from: number, to: number, said: object) => ({ from, to, rate: null, loss: null, ...said });

describe("links", () => {
  test.each([
    ["[{ between: [west, east], rate: 10 Mbit/s }]", [limit(0, 1, { rate: 1e7 }), limit(1, 0, { rate: 1e7 })]],
    ["[{ from: east, to: west, loss: 1 % }]", [limit(1, 0, { loss: 0.01 })]],
    ["[{ from: east, to: east, rate: unlimited, loss: 100 % }]", [limit(1, 1, { rate: Infinity, loss: 1 })]],
    ["[]", []],
  ])("%s", (text, expected) => {
    expect(parse(network(text)).network.limits).toEqual(expected);
  });

  test("loss is 0 by default", () => {
    expect(parse(network("[]")).network.loss).toBe(0);
    expect(parse(network("[]", "  loss: 0.1 %\n")).network.loss).toBe(0.001);
  });

  testRefusals("scenarios/x.yaml:6:", (links) => refusal(network(links)), {
    "10 Mbit/s": '10: network.links: expected a list of links, found "10 Mbit/s"',
    "[west]": '11: network.links.0: expected a link such as { between: [west, east], rate: 10 Mbit/s }, found "west"',
    "[{ between: [west, east] }]":
      '11: network.links.0: expected a "latency", "jitter", "rate" or "loss": what is this link like?',
    "[{ between: [west], loss: 1 % }]":
      "22: network.links.0.between: expected a list of two sites with at least 2, found 1",
    "[{ between: [west, east, south], loss: 1 % }]": "22: network.links.0.between: expected two sites, found 3",
    "[{ between: [west, west], loss: 1 % }]":
      '22: network.links.0.between: expected two different sites; inside one, write "from" and "to"',
    "[{ between: [west, eats], loss: 1 % }]":
      '29: network.links.0.between.1: no site is called "eats"; did you mean "east"?',
    "[{ from: west, loss: 1 % }]": '11: network.links.0: missing key "to": expected the name of a site',
    "[{ between: [west, east], loss: 1 % }, { from: east, to: west, rate: 1 Mbit/s }]":
      "49: network.links.1: duplicate link from east to west",
    "[{ between: [west, east], rate: 5 }]":
      '42: network.links.0.rate: expected a rate with its unit such as "1 Gbit/s", or unlimited, found 5; did you mean "5 Mbit/s"?',
    "[{ between: [west, east], los: 1 % }]": '36: network.links.0: unknown key "los"; did you mean "loss"?',
  });
});
