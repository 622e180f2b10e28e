import { describe, expect, test } from "vitest";
import { activeFaultOf } from "../../src/measure/impact/active-fault.ts";
import { actionOf, isCut, nounOf } from "../../src/scenario/faults/kinds.ts";
import { faultSeries } from "../../src/scenario/faults/series.ts";
import { testRefusals } from "./refusals.ts";
import { base, parse, refusal } from "./support.ts";

const faults = (...list: string[]) => `${base}faults:\n${list.map((fault) => `  - ${fault}\n`).join("")}`;
const onlyFault = (fault: string) => parse(faults(fault)).faults[0];
const second = 1_000_000_000;
const never = Number.POSITIVE_INFINITY;
const once = { within: 0, every: null, times: 1 };

test.each([
  ["at: 20 s, for: 40 s, partition: [[us, 1], [2]]", { at: 20 * second, for: 40 * second }, [1, 4, 5, 6], [2]],
  ["at: 0, partition: [[frankfurt], [dallas]], name: cut", { at: 0, name: "cut" }, [1, 2, 3, 7, 8], [4, 5, 6, 9]],
])("%s", (fault, fields, ...sides) => {
  expect(onlyFault(`{ ${fault} }`)).toEqual({ kind: "partition", ...once, name: null, for: never, ...fields, sides });
});

test.each([
  ["[1-3, rest]", "[[1-3], [rest]]"],
  ["[rest, 4]", "[[rest], [4]]"],
  ["[frankfurt, dallas]", "[[frankfurt], [dallas]]"],
  ["[eu, us, rest]", "[[eu], [us], [rest]]"],
  ["[[eu, us], rest]", "[[eu, us], [rest]]"],
  ["[[1, 2], 3]", "[[1, 2], [3]]"],
])("a side with one name needs no list: %s", (short, long) => {
  expect(onlyFault(`{ at: 1 s, partition: ${short} }`)).toEqual(onlyFault(`{ at: 1 s, partition: ${long} }`));
});

test("one-way partition", () => {
  expect(onlyFault("{ at: 1 s, partition: { from: eu, to: [us, 7] } }")).toEqual({
    kind: "one-way",
    ...once,
    name: null,
    at: second,
    for: never,
    from: [1, 2, 3],
    to: [4, 5, 6, 7],
  });
});

test("a heal sees every resolved partition, also one that is listed after it", () => {
  const oneWay = "{ at: 10 s, partition: { from: eu, to: us }, name: ocean }";
  expect(parse(faults("{ at: 40 s, heal: ocean }", oneWay)).faults.map(({ kind }) => kind)).toEqual([
    "heal",
    "one-way",
  ]);
});

test("heal", () => {
  const cut = "{ at: 1 s, partition: [[eu], [us]], name: ocean }";
  const healed = (heal: string) => parse(faults(cut, `{ at: 40 s, heal: ${heal} }`)).faults[1];
  expect(healed("all")).toEqual({ kind: "heal", ...once, at: 40 * second, partitions: null });
  expect(healed("ocean")).toMatchObject({ partitions: ["ocean"] });
  expect(healed("[ocean]")).toMatchObject({ partitions: ["ocean"] });
});

test.each([
  ["3", [3]],
  ["eu", [1, 2, 3]],
  ["all", [1, 2, 3, 4, 5, 6, 7, 8, 9]],
  ["[5, 1, us]", [1, 4, 5, 6]],
  ["{ random: 2 }", { random: 2, of: null }],
  ["{ random: 50 % }", { random: 5, of: null }],
  ["{ random: 1 % }", { random: 1, of: null }],
  ["{ random: 50 %, of: [eu, 4] }", { random: 2, of: [1, 2, 3, 4] }],
  ["{ group: eu }", [1, 2, 3]],
])("whom it hits: %s", (whom, nodes) => {
  const shared = { ...once, at: second, nodes, each: 0 };
  const end = { ...shared, restart: null, memory: "lost" };
  expect(onlyFault(`{ at: 1 s, crash: ${whom} }`)).toEqual({ kind: "crash", ...end });
  expect(onlyFault(`{ at: 1 s, stop: ${whom} }`)).toEqual({ kind: "stop", ...end, drain: 0 });
  expect(onlyFault(`{ at: 1 s, pause: ${whom} }`)).toEqual({ kind: "pause", ...shared, for: never });
  expect(onlyFault(`{ at: 1 s, slow: { nodes: ${whom}, factor: x2.5 } }`)).toEqual({
    kind: "slow",
    ...once,
    at: second,
    nodes,
    factor: 2.5,
    for: never,
  });
});

test("restarts: storage, addresses, and one after the other", () => {
  expect(onlyFault("{ at: 1 s, crash: eu, restart: 8 s, memory: kept, each: 5 s }")).toMatchObject({
    restart: 8 * second,
    memory: "kept",
    each: 5 * second,
  });
  expect(onlyFault("{ at: 1 s, stop: eu, restart: 8 s, drain: 2 s }")).toMatchObject({ drain: 2 * second });
});

test("clock", () => {
  expect(onlyFault("{ at: 0 s, clock: { node: 7, offset: -250 ms, drift: 50 ppm } }")).toEqual({
    kind: "clock",
    ...once,
    at: 0,
    nodes: [7],
    offset: -0.25 * second,
    drift: 0.00005,
    for: never,
  });
  expect(onlyFault("{ at: 5 s, for: 5 s, clock: { nodes: [us, 1], offset: 1 h } }")).toMatchObject({
    nodes: [1, 4, 5, 6],
    drift: 0,
    for: 5 * second,
  });
});

test("churn", () => {
  const churn = (text: string) => onlyFault(`{ churn: { ${text} }, until: 50 s }`);
  expect(churn("every: 30 s, down: { kind: exponential, mean: 10 s }, nodes: eu")).toEqual({
    kind: "churn",
    at: 0,
    until: 50 * second,
    nodes: [1, 2, 3],
    every: 30 * second,
    down: { kind: "exponential", mean: 10 * second },
    keep: 1,
    by: "crash",
  });
  // 9 nodes, 10 % of them a minute: 0.9 a minute.
  expect(churn("rate: 10 %/min, down: 5 s")).toMatchObject({
    every: Math.round((60 * second) / 0.9),
    down: 5 * second,
  });
  expect(churn("every: 1 s, down: { kind: uniform, min: 1 s, max: 2 s }")).toMatchObject({ down: { max: 2 * second } });
  expect(churn("every: 1 s, down: { kind: lognormal, mean: 1 s, sigma: 1 }")).toMatchObject({ down: { sigma: 1 } });
});

const between = (from: number[], to: number[], oneWay = false) => ({ kind: "between", from, to, oneWay });

test.each([
  [
    "at: 30 s, for: 5 s, degrade: { between: [eu, us], latency: x3, loss: 2 %, duplicate: 3 %, rate: 1 Mbit/s }",
    { kind: "degrade", at: 30 * second, for: 5 * second, latency: 3, loss: 0.02, duplicate: 0.03, rate: 1e6 },
    between([1, 2, 3], [4, 5, 6]),
  ],
  [
    "at: 0, degrade: { from: 1, to: dallas, latency: x1.5 }",
    { kind: "degrade", at: 0, for: never, latency: 1.5, loss: 0, duplicate: 0, rate: Number.POSITIVE_INFINITY },
    between([1], [4, 5, 6, 9], true),
  ],
  [
    "at: 1 s, linkDown: { between: [1, [2, us]] }",
    { kind: "linkDown", at: second, for: never },
    between([1], [2, 4, 5, 6]),
  ],
  [
    "at: 1 s, for: 1 s, linkDown: { nodes: us }",
    { kind: "linkDown", at: second, for: second },
    { kind: "nodes", nodes: [4, 5, 6] },
  ],
])("%s", (fault, fields, reach) => {
  expect(onlyFault(`{ ${fault} }`)).toMatchObject({ ...fields, reach });
});

test.each([
  ["at: { random: [10 s, 20 s] }", { at: 10 * second, within: 10 * second, every: null, times: 1 }],
  ["at: 10 s, every: 20 s", { at: 10 * second, within: 0, every: 20 * second, times: 3 }],
  ["at: 10 s, every: 20 s, times: 2", { times: 2 }],
  ["at: 10 s, every: 20 s, until: 50 s", { times: 2 }],
  ["at: 10 s, every: 20 s, until: 51 s", { times: 3 }],
  ["at: { random: [0 s, 1 s] }, every: 20 s, times: 2", { at: 0, within: second, every: 20 * second, times: 2 }],
])("when it happens: %s", (when, times) => {
  expect(onlyFault(`{ crash: 1, restart: 1 s, ${when} }`)).toMatchObject(times);
});

describe("mistakes", () => {
  testRefusals("scenarios/x.yaml:11:", (fault) => refusal(faults(fault)), {
    "{ partition: [[eu], [us]] }": '5: faults.0: missing key "at": expected a duration with its unit such as "60 s"',
    "{ at: 60 s, partition: [[eu], [us]] }":
      '11: faults.0.at: expected a time before the end of the run at "60 s", found "60 s"',
    "{ at: 20 s, for: 41 s, partition: [[eu], [us]] }":
      '22: faults.0.for: "41 s" after "at" is past the end of the run at "60 s"; leave it out for never',
    "{ at: 1 s, partition: [eu, us] }":
      "27: faults.0.partition: some nodes are on no side; write [[eu], [us]] to cut these off from each other, or [[eu, us], rest] to cut them off from the rest",
    "{ at: 1 s, partition: [[eu]] }": "27: faults.0.partition: expected a list of sides with at least 2, found 1",
    "{ at: 1 s, partition: [[eu], []] }": "34: faults.0.partition.1: expected a list of nodes with at least 1, found 0",
    "{ at: 1 s, partition: [[eu], [us, 3]] }": "39: faults.0.partition.1.1: node 3 is already on another side",
    "{ at: 1 s, partition: [[eu], [frankfurt]] }": "35: faults.0.partition.1.0: node 1 is already on another side",
    "{ at: 1 s, partition: [[eu], [10]] }": "35: faults.0.partition.1.0: there is no node 10; ids are 1 to 9",
    "{ at: 1 s, partition: { from: eu, to: [us, 2] } }": "43: faults.0.partition.to: node 2 is on both sides",
    "{ at: 1 s, partition: { from: eu } }":
      '27: faults.0.partition: missing key "to": expected a node id, the name of a group or site, or all',
    "{ at: 1 s, partition: [[eu], [us]], name: all }":
      '47: faults.0.name: "all" means all partitions; expected another name',
    "{ at: 1 s, heal: all }": "22: faults.0.heal: there is no partition to heal",
    "{ at: 1 s, heal: ocean }": '22: faults.0.heal: no partition is called "ocean"; known: all',
    "{ at: 1 s, crash: 10 }": "23: faults.0.crash: there is no node 10; ids are 1 to 9",
    "{ at: 1 s, crash: { nodes: eu } }":
      "23: faults.0.crash: expected a node id, the name of a group or site, a list of these, { random: 2 } or { hubs: 2 }, found a mapping",
    "{ at: 1 s, crash: { random: 10 } }": "33: faults.0.crash.random: there are 9 nodes, found 10",
    "{ at: 1 s, crash: { random: 4, of: eu } }": "33: faults.0.crash.random: there are 3 nodes, found 4",
    "{ at: 1 s, crash: { random: 0 % } }": "33: faults.0.crash.random: expected more than 0 %",
    "{ at: 1 s, crash: uss }": '23: faults.0.crash: no group or site is called "uss"; did you mean "us"?',
    "{ at: 1 s, crash: { group: uss } }":
      '32: faults.0.crash.group: no group or site is called "uss"; did you mean "us"?',
    "{ at: 55 s, crash: 1, restart: 8 s }":
      '36: faults.0.restart: "8 s" after "at" is past the end of the run at "60 s"; leave it out for never',
    "{ at: 1 s, crash: 1, memory: kept }":
      '34: faults.0.memory: goes with "restart": a node that does not come back has no memory',
    "{ at: 50 s, stop: all, each: 2 s, restart: 1 s }": `34: faults.0.each: the last node's turn is past the end of the run at "60 s"`,
    "{ at: 1 s, crash: 1, times: 3 }": '33: faults.0.times: goes with "every"',
    "{ at: 1 s, crash: 1, until: 3 s }":
      '33: faults.0.until: goes with "every"; how long a fault lasts is in "for", or "restart"',
    "{ at: 1 s, crash: 1, every: 20 s, times: 4, restart: 1 s }":
      '46: faults.0.times: 4 times "20 s" apart is past the end of the run at "60 s": expected at most 3',
    "{ at: 1 s, pause: 1, for: 1 ms, every: 1 ms }": "44: faults.0.every: that is 59000 times, expected at most 10000",
    "{ at: 9 s, crash: 1, every: 1 s, until: 61 s, restart: 500 ms }":
      '45: faults.0.until: expected at most the duration of the run, "60 s", found "61 s"',
    "{ at: 9 s, crash: 1, every: 1 s, until: 9 s }":
      '45: faults.0.until: expected a time after the first one, found "9 s"',
    "{ at: { random: [9 s, 8 s] }, crash: 1 }": '27: faults.0.at.random.1: expected a time after "9 s", found "8 s"',
    "{ at: { random: [9 s] }, crash: 1 }":
      "21: faults.0.at.random: expected a list of two times with at least 2, found 1",
    "{ at: 1 s, slow: { node: 1, factor: 10 } }": '41: faults.0.slow.factor: expected a factor such as "x10", found 10',
    "{ at: 1 s, slow: { node: 1, factor: x0.5 } }":
      '41: faults.0.slow.factor: expected a factor from x1 to x1000000, found "x0.5"',
    "{ at: 1 s, slow: { factor: x2 } }": '22: faults.0.slow: expected either "node" or "nodes"',
    "{ at: 1 s, slow: { node: 1, nodes: 2, factor: x2 } }":
      '40: faults.0.slow.nodes: expected either "node" or "nodes", found both',
    "{ at: 1 s, clock: { node: 1 } }": '23: faults.0.clock: expected an "offset" or a "drift" other than 0',
    "{ at: 1 s, clock: { node: 1, offset: 5 } }":
      '42: faults.0.clock.offset: expected a duration with its unit such as "-250 ms", found 5; did you mean "5 ms" or "5 s"?',
    "{ at: 1 s, clock: { node: 1, drift: 5 % } }":
      '41: faults.0.clock.drift: expected a ratio such as "50 ppm", found the unknown unit "%"; known: ppm',
    "{ at: 1 s, clock: { node: 1, drift: 200000 ppm } }":
      '41: faults.0.clock.drift: expected from -100000 ppm to 100000 ppm, found "200000 ppm"',
    "{ churn: { down: 5 s } }": '14: faults.0.churn: expected either "every" or "rate"',
    "{ churn: { down: 5 s, every: 1 s, rate: 5 %/min } }":
      '45: faults.0.churn.rate: expected either "every" or "rate", found both',
    "{ churn: { down: 5 s, rate: 5 % } }":
      '33: faults.0.churn.rate: expected a rate such as "5 %/min", found the unknown unit "%"; known: %/s, %/min, %/h',
    "{ churn: { every: 1 s, down: { kind: pareto } } }":
      '34: faults.0.churn.down: expected 10 s or a distribution such as { kind: exponential, mean: 10 s }; kinds: uniform, exponential, lognormal, found the kind "pareto"',
    "{ churn: { every: 1 s, down: { kind: uniform, min: 2 s, max: 1 s } } }":
      '66: faults.0.churn.down.max: expected at least "min", "2 s", found "1 s"',
    "{ churn: { down: 5 s, every: 1 s, nodes: eu, keep: 3 } }":
      "56: faults.0.churn.keep: expected less than 3, the number of nodes, found 3",
    "{ churn: { down: 5 s, every: 1 s }, at: 10 s, until: 10 s }":
      '58: faults.0.until: expected a time after the first one, found "10 s"',
    "{ at: 60 s, linkDown: { nodes: 1 } }":
      '11: faults.0.at: expected a time before the end of the run at "60 s", found "60 s"',
    "{ at: 59 s, for: 2 s, linkDown: { nodes: 1 } }":
      '22: faults.0.for: "2 s" after "at" is past the end of the run at "60 s"; leave it out for never',
    "{ at: 1 s, linkDown: us }": '26: faults.0.linkDown: expected a mapping such as { between: [eu, us] }, found "us"',
    "{ at: 1 s, linkDown: { between: [eu] } }":
      "37: faults.0.linkDown.between: expected a list of two sides with at least 2, found 1",
    "{ at: 1 s, linkDown: { between: [eu, us, both] } }": "37: faults.0.linkDown.between: expected two sides, found 3",
    "{ at: 1 s, linkDown: { between: [eu, 3] } }": "42: faults.0.linkDown.between.1: node 3 is on both sides",
    "{ at: 1 s, linkDown: { from: eu, to: uss } }":
      '42: faults.0.linkDown.to: no group or site is called "uss"; did you mean "us"?',
    "{ at: 1 s, linkDown: { from: eu } }":
      '26: faults.0.linkDown: missing key "to": expected a node id, the name of a group or site, or all',
    "{ at: 1 s, linkDown: { nodes: 1, loss: 1 % } }": '38: faults.0.linkDown: unknown key "loss"; known: nodes, only',
    "{ at: 1 s, degrade: { nodes: 1 } }":
      '25: faults.0.degrade: expected what becomes worse, one of "latency", "loss", "duplicate", "rate"',
    "{ at: 1 s, degrade: { nodes: 1, latency: 3 } }":
      '46: faults.0.degrade.latency: expected a factor such as "x10", found 3',
    "{ at: 1 s, degrade: { nodes: 1, latency: x0.5 } }":
      '46: faults.0.degrade.latency: expected a factor from x1 to x1000, found "x0.5"',
  });

  test("a node that is already down cannot go down at a fixed time, but can at a random one", () => {
    const outage = "{ at: 1 s, powerOff: 1, restart: 10 s }";
    expect(refusal(faults(outage, "{ at: 10.9 s, crash: 1 }"))).toBe(
      "scenarios/x.yaml:12:26: faults.1.crash: node 1 is down already at 10.9 s",
    );
    expect(parse(faults(outage, "{ at: 11 s, crash: 1 }")).faults).toHaveLength(2);
    expect(parse(faults(outage, "{ at: { random: [2 s, 9 s] }, crash: 1 }")).faults).toHaveLength(2);
  });

  test("no node is left that could go down", () => {
    const gone = "{ at: 1 s, crash: [1, 2] }";
    expect(refusal(faults(gone, "{ at: 2 s, crash: 2 }"))).toBe(
      "scenarios/x.yaml:12:23: faults.1.crash: node 2 is down already at 2 s",
    );
    expect(refusal(faults("{ at: 2 s, stop: [1, 2] }", gone))).toBe(
      "scenarios/x.yaml:11:22: faults.0.stop: all of these nodes are down already at 2 s",
    );
    expect(parse(faults(gone, "{ at: 2 s, crash: [2, 3] }")).faults).toHaveLength(2);
  });
});

test.for([
  ["crash: 1", "crash", "stops"],
  ["stop: 1", "stop", "stops"],
  ["powerOff: 1", "power off", "stops"],
  ["upgrade: { nodes: 1, to: 25.4 }", "upgrade", "stops"],
  ["churn: { every: 5 s, down: 1 s }", "churn", "stops"],
  ["pause: 1", "pause", "pauses"],
  ["slow: { node: 1, factor: x2 }", "slowdown", "slows"],
  ["clock: { node: 1, offset: 1 s }", "clock skew", "skews"],
  ["partition: [[1], [2]]", "partition", "cuts"],
  ["partition: { from: [1], to: [2] }", "partition", "cuts"],
  ["linkDown: { between: [1, 2] }", "link down", "cuts"],
  ["linkDown: { between: [1, 2], only: udp }", "link down", "drops"],
  ["degrade: { between: [1, 2], loss: 100 % }", "degradation", "cuts"],
  ["degrade: { between: [1, 2], loss: 99 % }", "degradation", "drops"],
  ["degrade: { between: [1, 2], latency: x2 }", "degradation", "slows"],
])("%s is called %j, and %s", ([written, noun, action]) => {
  const fault = onlyFault(`{ at: 1 s, ${written} }`);
  expect([nounOf(fault), actionOf(fault), isCut(fault)]).toEqual([noun, action, action === "cuts"]);
});

test.for([
  ["partition: [[1], [2], [3]]", "12 13 21 23 31 32", true],
  ["partition: [[1, 2], [3]]", "13 23 31 32", true],
  ["partition: { from: [1], to: [2, 3] }", "12 13", true],
  ["linkDown: { from: 3, to: 2 }", "32", true],
  ["degrade: { between: [1, 2], loss: 5 % }", "12 21", false],
  ["pause: 2", "12 21 23 32", true],
  ["slow: { node: 3, factor: x2 }", "13 23 31 32", false],
])("among three nodes, %s hits the directions %s, and severs them: %s", ([written, hit, severs]) => {
  const scenario = parse(faults(`{ at: 1 s, ${written} }`));
  const fault = activeFaultOf(0, scenario.faults[0], 0, scenario);
  const directions = ["12", "13", "21", "23", "31", "32"].filter(([a, b]) => fault.hitsFrom(Number(a), Number(b)));
  expect([directions.join(" "), fault.severs]).toEqual([hit, severs]);
});

const recurring = { kind: "partition", at: 10, within: 0, every: 20, times: 3, for: 8 };

test("five outages are reported one by one, and six as a series, whatever their kinds", () => {
  const outages = ["crash", "pause", "stop", "crash", "powerOff", "crash"].map((kind) => ({ kind, each: 0 }));
  expect(faultSeries([...outages.slice(1), recurring])).toEqual([[0], [1], [2], [3], [4], [5]]);
  expect(faultSeries([recurring, ...outages])).toEqual([[0], [1, 2, 3, 4, 5, 6]]);
});
