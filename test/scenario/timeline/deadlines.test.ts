import { expect, test } from "vitest";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { deadlinesOf } from "../../../src/scenario/timeline/deadlines.ts";

const ms = 1e6;
const timing = { hops: 3, round: 100 * ms, join: 2000 * ms, detection: 5000 * ms, warmUp: 0, periodic: [] };
const text = `name: d
duration: 1 min
cluster: { nodes: 4, start: { within: 100 ms } }
network: { sites: { latency: 10 ms } }
host: { processing: { message: 20 ms, info: 5 ms } }
workload: []`;
const scenarioWith = (overrides: string[]) => parseScenario({ file: "d.yaml", text, overrides, read: () => "" });
const large = "workload=[{ key: k, from: 1, size: 100 kB }]";

// A hop is a round, a round trip and four messages: 100 + 20 + 100 ms. Three hops and a second of slack are 1,660 ms.
test.each([
  [[], 1700],
  // Slack of 3 s and eight round trips.
  [["network.loss=1%"], 3900],
  [["network.loss=1%", "protocol.preset=memberlist-lan"], 1700],
  // Seven initial windows take three round trips of slow start on each hop.
  [[large], 1900],
  // Four copies of the value, once and on each hop, are 12.8 Mbit.
  [[large, "network.host={ up: 1 Mbit/s, down: 5 Mbit/s }"], 14_700],
  [[large, "network.host={ down: 2 Mbit/s }"], 8300],
])("with %j a delivery is due after %i ms", (overrides, delivery) => {
  expect(deadlinesOf({ scenario: scenarioWith(overrides), timing })).toEqual({
    delivery: delivery * ms,
    detection: (5000 + delivery) * ms,
    join: (100 + 2000 + 12 * 20) * ms,
    isStrict: false,
  });
});

test("the rate of a graph's link counts like that of a host", () => {
  const delivery = (rate: string, ...overrides: string[]) => {
    const sites = `network.sites={ generate: ring, count: 4, latency: 10 ms${rate} }`;
    return deadlinesOf({ scenario: scenarioWith([large, sites, ...overrides]), timing }).delivery;
  };
  expect(delivery(", rate: 1 Mbit/s")).toBe(delivery("") + 12_800 * ms);
  expect(delivery(", rate: 1 Mbit/s")).toBe(delivery("", "network.host={ up: 1 Mbit/s }"));
});

test("a repair extends the deadline of deliveries, unless the scenario states one", () => {
  const of = (...overrides: string[]) =>
    deadlinesOf({ scenario: scenarioWith(overrides), timing: { ...timing, repair: 950 * ms } });
  expect(of()).toMatchObject({ delivery: 2700 * ms, detection: 6700 * ms });
  expect(of("measure.deadline=7ms")).toEqual({ delivery: 7 * ms, detection: 7 * ms, join: 0, isStrict: true });
});

test.each([
  // A round trip of 200 ms makes a hop 400 ms.
  [{ latencyChanges: [{ latency: 100 * ms }, { latency: ms }] }, [], 2200],
  [{ limits: [0, 0.1].map((loss) => ({ loss, rate: Infinity })) }, [], 3900],
  [{}, [{ replay: [{ size: 100_000 }] }], 1900],
])("the network's %j and the replay %j make it %i ms", (changes, workload, delivery) => {
  const base = scenarioWith([]);
  expect(
    deadlinesOf({ scenario: { ...base, workload, network: { ...base.network, ...changes } }, timing }).delivery,
  ).toBe(delivery * ms);
});
