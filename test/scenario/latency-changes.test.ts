import { describe, expect, test } from "vitest";
import { parse, refusal } from "./support.ts";

const scenario = (more = "") => `
name: x
duration: 60 s
cluster: { nodes: 3 }
network: { sites: { names: [west, east, north], latency: 10 ms, within: 1 ms }, latencyChanges: l.csv${more} }
`;

describe("the file of latency changes", () => {
  test.each([
    ["time,from,to,latency\n1,west,east,20", [{ at: 1e9, from: 0, to: 1, latency: 20e6 }]],
    ["time_ms;from;to;delay_us\n500;west;east;900", [{ at: 5e8, from: 0, to: 1, latency: 900_000 }]],
    ["to\tfrom\ttime\tlatency\neast\twest\t1 min\t3 ms", []],
    [
      "time,from,to,latency\n2,west,east,20\n1,east,north,5",
      [
        { at: 1e9, from: 1, to: 2, latency: 5e6 },
        { at: 2e9, from: 0, to: 1, latency: 20e6 },
      ],
    ],
    [
      "time,from,to,latency\n1704067200,west,east,20\n1704067205.5,west,east,30",
      [
        { at: 0, from: 0, to: 1, latency: 20e6 },
        { at: 5.5e9, from: 0, to: 1, latency: 30e6 },
      ],
    ],
    [
      "time,from,to,rtt\n1,west,east,20",
      [
        { at: 1e9, from: 0, to: 1, latency: 10e6 },
        { at: 1e9, from: 1, to: 0, latency: 10e6 },
      ],
    ],
  ])("%j", (text, expected) => {
    const given = { files: { "scenarios/l.csv": text } };
    if (expected.length === 0) expect(refusal(scenario(), given)).toContain("all rows are past the end of the run");
    else expect(parse(scenario(), given).network.latencyChanges).toEqual(expected);
  });

  test.each([
    ["", "scenarios/l.csv:1:1: expected changes of latencies, found an empty file"],
    ["time,from,to,latency", "scenarios/l.csv:1:1: expected rows below the header, found none"],
    ["1,west,east,20", 'scenarios/l.csv:1:1: expected the header "time,from,to,latency" (or rtt), found other text'],
    [
      "time,from,to,latency\nsoon,wst,east,-5\n1,west,east,slow",
      [
        'scenarios/l.csv:2:1: expected a duration with its unit such as "60 s", found "soon"',
        'scenarios/l.csv:2:6: no site is called "wst"; did you mean "west"?',
        'scenarios/l.csv:2:15: expected a latency in milliseconds, or with its unit, found "-5"',
        'scenarios/l.csv:3:13: expected a latency in milliseconds, or with its unit, found "slow"',
      ].join("\n"),
    ],
  ])("%j is refused", (text, message) => {
    expect(refusal(scenario(), { files: { "scenarios/l.csv": text } })).toBe(message);
  });

  test("paths that change need a graph", () => {
    const files = { "scenarios/l.csv": "time,from,to,latency\n1,west,east,20" };
    expect(refusal(scenario(", reroute: 5 s"), { files })).toContain(
      "network.reroute: goes with sites that are a graph",
    );
  });
});
