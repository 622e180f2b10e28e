import { describe, expect, test } from "vitest";
import { parse, refusal } from "./support.ts";

const scenario = (more = "") => `
name: x
duration: 60 s
cluster: { nodes: 3 }
network: { sites: { names: [west, east, north], latency: 10 ms, within: 1 ms }, latencyChanges: l.csv${more} }
`;

const given = (text: string) => ({ files: { "scenarios/l.csv": text } });
const [west, east, north] = [0, 1, 2];
const change = (at: number, from: number, to: number, latency: number) => ({ at, from, to, latency });

describe("the file of latency changes", () => {
  test.each([
    ["time,from,to,latency\n1,west,east,20", [change(1e9, west, east, 20e6)]],
    ["time_ms;from;to;delay_us\n500;west;east;900", [change(5e8, west, east, 900_000)]],
    [
      "time,from,to,latency\n2,west,east,20\n1,east,north,5",
      [change(1e9, east, north, 5e6), change(2e9, west, east, 20e6)],
    ],
    [
      "time,from,to,latency\n1704067200,west,east,20\n1704067205.5,west,east,30",
      [change(0, west, east, 20e6), change(5.5e9, west, east, 30e6)],
    ],
    ["time,from,to,rtt\n1,west,east,20", [change(1e9, west, east, 10e6), change(1e9, east, west, 10e6)]],
  ])("%j", (text, expected) => {
    expect(parse(scenario(), given(text)).network.latencyChanges).toEqual(expected);
  });

  test("needs a row within the run", () => {
    const text = "to\tfrom\ttime\tlatency\neast\twest\t1 min\t3 ms";
    expect(refusal(scenario(), given(text))).toContain("all rows are past the end of the run");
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
    expect(refusal(scenario(), given(text))).toBe(message);
  });

  test("paths that change need a graph", () => {
    const message = refusal(scenario(", reroute: 5 s"), given("time,from,to,latency\n1,west,east,20"));
    expect(message).toContain("network.reroute: goes with sites that are a graph");
  });
});
