import { expect, test } from "vitest";
import { parse as parseYaml, stringify } from "yaml";
import { reportFailure } from "../../src/runner/terminal/report-failure.ts";
import { errorOf, parse, refusal } from "./support.ts";

const base = { name: "x", duration: "20 s", cluster: { nodes: 9 }, network: { sites: { latency: "1 ms" } } };
const withBase = (text: string) => ({ ...base, ...parseYaml(text) });

test.each([
  ["vary: { cluster.nodes: [8, 16] }", "vary"],
  ["cluster: { nodse: 3 }", "nodse"],
  ["faults: { at: 2 s, crash: 1 }", "faults"],
  ["network: { sites: [a, b], latency: 5 ms }", "latency"],
])("the command line prints only errors, each with its place: %s", (guess, field) => {
  let printed = "";
  const error = errorOf(() => parse(stringify(withBase(guess))));
  reportFailure(error, { what: null, command: "" }, { err: (text) => (printed += text) });
  expect(printed).toMatch(/^(?:gossipsim: \S+:\d+:\d+: .*\n)+$/);
  expect(printed).toContain(field);
});

test.each([
  ["loss: 1 %", "network"],
  ["overlay: ring", "cluster"],
])("a field in the wrong section is sent to its own: %s", (guess, home) => {
  expect(refusal(stringify(withBase(guess)))).toContain(`belongs to "${home}"`);
});

test.each([
  ["expect: { dissemination: { t99: { max: 1 s } } }", null],
  ["expect: { hops.min: { max: 3 } }", null],
  ["expect: { hops.p95: { max: 3 } }", null],
  ["protocol: { maxPeers: 3 }", null],
  ["protocol: { preset: dskit, pushInterval: 3 s }", null],
  ["expect: { disemination.t99: { max: 1 s } }", "dissemination.t99"],
  ["protocol: { preset: dskit, gossip_to_the_dead_time: 3 s }", "gossipToTheDeadTime"],
  ["nodse: 3", "nodes"],
  ["notes: mine", null],
  ["expect: { dissemination.p50: { max: 1 s } }", null],
  ["expect: { dissemination.p99: { max: 1 s } }", null],
  ["expect: { dissemination.t99.median: { max: 1 s } }", "dissemination.t99.p50"],
  ["expect: { hops.median: { max: 3 } }", "hops.p50"],
  ["expect: { hops.avg: { max: 3 } }", "hops.mean"],
  ["expect: { average update: { max: 1 s } }", "mean update"],
  ["expect: { slow update: { max: 1 s } }", "slow update (p99)"],
  ["scorecard: [typical update]", "typical update (IQM)"],
  ["network: { latncy: 3 ms }", "latency"],
])("only a spelling is mended: %s", (guess, meant) => {
  expect(/did you mean "(.*)"/.exec(refusal(stringify(withBase(guess))))?.[1] ?? null).toBe(meant);
});

test.each(["expect: { speed: { max: 1 } }", "expect: { top speed: { max: 1 } }", "scorecard: [speed]"])(
  "a metric without related names is sent to the manual: %s",
  (guess) => expect(refusal(stringify(withBase(guess)))).toMatch(/"; docs\/metrics\.md#all-metrics lists the metrics$/),
);
