import { expect, test } from "vitest";
import { parse as parseYaml, stringify } from "yaml";
import { reportFailure } from "../../src/runner/terminal/report-failure.ts";
import { scenarioSchema } from "../../src/scenario/schema.ts";
import { type Given, parse, refusal } from "./support.ts";

const base = { name: "x", duration: "20 s", cluster: { nodes: 9 }, network: { sites: { latency: "1 ms" } } };
const withBase = (text: string) => ({ ...base, ...parseYaml(text) });

/** The YAML that the command line prints below the error; null for none. */
function suggested(scenario: object, given?: Given) {
  let printed = "";
  try {
    parse(stringify(scenario), given);
  } catch (error) {
    reportFailure(error, { what: null, command: "" }, { err: (text) => (printed += text) });
  }
  expect(printed).toMatch(/^gossipsim: /);
  return parseYaml(printed.split("you probably meant:\n")[1] ?? "");
}

/** Replaces the guessed sections with the suggested ones, and validates the result. */
function pasted(guess: string) {
  const kept = Object.entries(withBase(guess)).filter(([key]) => key in scenarioSchema.shape);
  return parse(stringify({ ...Object.fromEntries(kept), ...suggested(withBase(guess)) }));
}

test.each([
  ["vary: { cluster.nodes: [8, 16] }", "sweep: { cluster.nodes: [8, 16] }"],
  ["sweep: { vary: { cluster.nodes: [8, 16] } }", "sweep: { cluster.nodes: [8, 16] }"],
  ["sweep: { cluster: { nodes: [8, 16] } }", "sweep: { cluster.nodes: [8, 16] }"],
  ["cluster: { nodes: [8, 16] }", "cluster: { nodes: 8 }\nsweep: { cluster.nodes: [8, 16] }"],
  ["cluster: 5\nruns: 3", "cluster: { nodes: 5 }\nseeds: 3"],
  ["network.loss: 1 %", "network: { sites: { latency: 1 ms }, loss: 1 % }"],
  ["network: { delay: 5 ms, packetLoss: 1 % }", "network: { sites: { latency: 5 ms }, loss: 1 % }"],
  ["network: { sites: [a, b], latency: 5 ms }", "network: { sites: { names: [a, b], latency: 5 ms } }"],
  ["network: { regions: [a, b], latency: 5 ms }", "network: { sites: { names: [a, b], latency: 5 ms } }"],
  ["protocol: { preset: dskit, config: { gossipNodes: 2 } }", "protocol: { preset: dskit, gossipNodes: 2 }"],
  ["protocol: { name: dskit, fanout: 2 }", "protocol: { preset: dskit, gossipNodes: 2 }"],
  [
    "cluster: { nodes: 9, regions: [a, b] }",
    "cluster: { nodes: 9 }\nnetwork: { sites: { names: [a, b], latency: 1 ms } }",
  ],
  ["zones: 2", "network: { sites: { names: [zone-1, zone-2], latency: 1 ms } }"],
  ["workload: [{ key: k, from: 1, rate: 40/s, bytes: 9 }]", "workload: [{ key: k, from: 1, every: 25 ms, size: 9 B }]"],
  [
    "workload: [{ key: k, from: 1, rate: 120 per minute, size: 9 B }]",
    "workload: [{ key: k, from: 1, every: 500 ms, size: 9 B }]",
  ],
  [
    "workload: [{ key: k, from: 1, size: 9 B, burst: 40 }]",
    "workload: [{ key: k, from: 1, size: 9 B, burst: { count: 40, spacing: 0 s } }]",
  ],
  ["faults: { at: 2 s, crash: 1 }", "faults: [{ at: 2 s, crash: 1 }]"],
  ["failures: [{ type: crash, node: 3, time: 2 s, duration: 5 s }]", "faults: [{ crash: 3, at: 2 s, restart: 5 s }]"],
  ["faults: [{ kind: slow, node: 3, factor: x2, at: 2 s }]", "faults: [{ slow: { node: 3, factor: x2 }, at: 2 s }]"],
  ["workload: { key: k, from: 1, interval: 1 s, size: 9 B }", "workload: [{ key: k, from: 1, every: 1 s, size: 9 B }]"],
  ["expect: { membership: { time: '< 5 s' } }", "expect: { membership.time: { max: 5 s } }"],
  [
    "expect: { dissemination: { t99: { max: 1 s } }, membership: { lost: { max: 0 } } }",
    "expect: { dissemination.t99: { max: 1 s }, membership.lost: { max: 0 } }",
  ],
  ["expect: { delivered: 100 % }", "expect: { dissemination.delivered: { min: 100 % } }"],
  ["expect: { redundancy: 5 % }", "expect: { redundancy: { max: 5 % } }"],
])("%j gets lines that validate", (guess, meant) => {
  expect(suggested(withBase(guess))).toEqual(parseYaml(meant));
  expect(() => pasted(guess)).not.toThrow();
});

test.each([
  "sites: { names: [eu, us-1], latency: { eu-us-1: 40 ms } }",
  "sites: { latency: { eu: { us-1: 40 ms } } }",
  "sites: { names: [eu, us-1], rtt: [[0, 80], [80, 0]] }",
  "sites: [eu, us-1], latencies: [{ from: eu, to: us-1, latency: 40 ms }]",
])("%j gets a table with the same latencies", (guess) =>
  expect(pasted(`network: { ${guess} }`).network).toMatchObject({
    sites: ["eu", "us-1"],
    latency: [1e5, 4e7, 4e7, 1e5],
  }),
);

test.each([
  ["a typo", "cluster: { nodse: 3 }"],
  ["a rate of bytes", "workload: [{ key: k, from: 1, size: 9 B, rate: 10 kB/s }]"],
  ["a word that several metrics fit", "expect: { convergence: 5 s }"],
  ["a limit on what is also a setting", "expect: { loss: 1 % }"],
  ["a metric under a word that would be dropped", "expect: { startup: { bytes.total: { max: 1 MB } } }"],
  ["a key that two sections have", "jitter: 10 %"],
  ["the bandwidth of a host or of a link", "network: { latency: 5 ms, bandwidth: 1 Mbit/s }"],
  ["a count that would be a node's id", "faults: [{ type: crash, count: 3, at: 2 s }]"],
  ["a count that would be a node's id, within", "faults: [{ slow: { count: 3, factor: x2 }, at: 2 s }]"],
  ["an unknown word", "colour: blue"],
  ["a value that would overwrite another", "count: 5"],
  ["levels that would not validate", "vary: { cluster.nodes: [8, many] }"],
  ["lines that would not validate", "faults: { at: 2 s, crash: 99 }"],
])("there are no lines for %s", (_, guess) => expect(suggested(withBase(guess))).toBeNull());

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

test("a short form is not repeated in its long form", () => {
  const { cluster, ...rest } = base;
  expect(suggested({ ...rest, nodes: 9, overlay: "ring" })).toEqual({ cluster: { overlay: "ring" } });
});

test("inherited fields are not repeated", () => {
  const files = { "scenarios/base.yaml": stringify(base) };
  expect(suggested({ name: "y", extends: "base.yaml", loss: "1 %" }, { files })).toEqual({ network: { loss: "1 %" } });
});

test.each(["expect: { speed: { max: 1 } }", "expect: { top speed: { max: 1 } }", "scorecard: [speed]"])(
  "a metric without related names is sent to the manual: %s",
  (guess) => expect(refusal(stringify(withBase(guess)))).toMatch(/"; docs\/metrics\.md#all-metrics lists the metrics$/),
);
