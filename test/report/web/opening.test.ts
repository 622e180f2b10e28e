import { expect, test } from "vitest";
import { spreadingUpdate } from "../../../src/report/web/opening.ts";
import { shapePlaces } from "../../../src/report/web/shape-layout.ts";
import { grid } from "../../../src/scenario/sites/graph-shapes.ts";
import { recordedRun } from "./support.ts";

const scenario = (preset: string, workload: string) => `name: s\nduration: 4 s\nprotocol: { preset: ${preset} }
cluster: { nodes: 12 }\nnetwork: { sites: { latency: 2 ms } }\nworkload: [${workload}]\n`;

test.each(["memberlist-lan", "cockroach-25.4"])(
  "a page of %s opens on an update under way",
  { tags: "slow" },
  (preset) => {
    const { model: run, measurements } = recordedRun(scenario(preset, "{ key: k, size: 9 B, from: 3, at: 3 s }"));
    const { key, time } = spreadingUpdate({ run, data: { header: { membershipTime: measurements.membership.time } } })!;
    const paths = run
      .arrivalsOf(run.versionAt(key!, time)!)
      .filter((arrival) => arrival.from > 0 && arrival.time <= time);
    expect(key).toBe("k");
    expect(paths.length).toBeGreaterThan(6);
    expect(paths.length).toBeLessThan(11);
  },
);

test("without updates, a page has messages to show", { tags: "slow" }, () => {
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
