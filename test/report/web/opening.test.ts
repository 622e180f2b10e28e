import { expect, test } from "vitest";
import { spreadingUpdate } from "../../../src/report/web/opening.ts";
import { firstSteps, needsPathLayout, pathLayout } from "../../../src/report/web/path-layout.ts";
import { shapePlaces } from "../../../src/report/web/shape-layout.ts";
import { grid } from "../../../src/scenario/sites/graph-shapes.ts";
import { recordedRun } from "./support.ts";

const scenario = (preset: string, workload: string) => `name: s\nduration: 4 s\nprotocol: { preset: ${preset} }
cluster: { nodes: 12 }\nnetwork: { sites: { latency: 2 ms } }\nworkload: [${workload}]\n`;

test.each(["memberlist-lan", "cockroach-25.4"])("a page of %s opens on an update under way", (preset) => {
  const { model: run, measurements } = recordedRun(scenario(preset, "{ key: k, size: 9 B, from: 3, at: 3 s }"));
  const { key, time } = spreadingUpdate({ run, data: { header: { membershipTime: measurements.membership.time } } })!;
  const paths = run
    .arrivalsOf(run.versionAt(key!, time)!)
    .filter((arrival) => arrival.from > 0 && arrival.time <= time);
  expect(key).toBe("k");
  expect(paths.length).toBeGreaterThan(6);
  expect(paths.length).toBeLessThan(11);
});

test("a page opens on an update that crosses the first fault, whatever lasts longer", () => {
  const faults = "faults: [{ at: 2 s, partition: [1-5, rest], for: 1 s }, { at: 2100 ms, crash: 7 }]";
  const { model: run } = recordedRun(
    scenario("memberlist-lan", '{ key: "k:{seq}", size: 9 B, every: 300 ms }') + faults,
  );
  const { published } = spreadingUpdate({ run, data: { header: { keys: ["k:*"] } } }, 2e9)!;
  expect(published).toSatisfy((time) => time >= 2e9 && time < 3e9);
});

test("without updates, a page has messages to show", () => {
  const { model } = recordedRun(scenario("memberlist-lan", ""));
  // Every node probes once a second.
  expect(new Set(model.pairsAt(4e9, 1e9).map(({ client }) => client)).size).toBe(12);
});

test("a lattice from a file is laid out as one, however it is numbered", () => {
  const connections = grid(36, 6).map((edge) => edge.map((node) => ((node * 17) % 36) + 1));
  const places = shapePlaces({ shape: { kind: "file" }, connections }, 36)!;
  const lengths = connections.map(([a, b]) =>
    Math.hypot(places[a - 1].x - places[b - 1].x, places[a - 1].y - places[b - 1].y),
  );
  expect(Math.max(...lengths) / Math.min(...lengths)).toBeLessThan(1.3);
});

test.each([
  ["published before the protocol's own", "at: 0 s", ""],
  ["that never leaves its node", "at: 3 s", "faults: [{ at: 2 s, partition: [[3], [rest]] }]"],
])("a page opens on a key of the user's %s", (_, at, faults) => {
  const text = scenario("cockroach-25.4", `use: cockroach-25.4, { key: k, size: 9 B, from: 3, ${at} }`) + faults;
  const { model: run, measurements } = recordedRun(text);
  const header = { membershipTime: measurements.membership.time, keys: measurements.dissemination.keys };
  expect(spreadingUpdate({ run, data: { header } })!.key).toBe("k");
});

test("the paths to 200 nodes hardly cross, and no node hides another", { tags: "slow" }, () => {
  const { model } = recordedRun(
    scenario("cockroach-25.4", "{ key: k, size: 9 B, from: 3, at: 3 s }").replace("12", "200"),
  );
  const steps = firstSteps(model.arrivalsOf(model.versionsOf("k")[0]!));
  const { x, y, nodeRadius } = pathLayout(steps, 200, 880, 570);
  type Step = (typeof steps)[number];
  const side = ({ from: a, node: b }: Step, c: number) => (x[b] - x[a]) * (y[c] - y[a]) - (y[b] - y[a]) * (x[c] - x[a]);
  const separates = (a: Step, b: Step) => side(a, b.from) * side(a, b.node) < 0;
  const pairs = steps.flatMap((a, index) => steps.slice(0, index).map((b) => [a, b]));
  expect(needsPathLayout(model)).toBe(true);
  expect(steps).toHaveLength(199);
  expect(pairs.filter(([a, b]) => separates(a, b) && separates(b, a)).length).toBeLessThan(5);
  expect(pairs.filter(([a, b]) => Math.hypot(x[a.node] - x[b.node], y[a.node] - y[b.node]) < nodeRadius)).toEqual([]);
});
