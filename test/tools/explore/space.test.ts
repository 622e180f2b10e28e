import { describe, expect, test } from "vitest";
import { readLayers } from "../../../src/scenario/layers.ts";
import { kindsOfFault } from "../../../src/tools/explore/search/fault-plan.ts";
import { Space } from "../../../src/tools/explore/search/space.ts";

const text = `{ name: s, duration: 60 s, protocol: { preset: memberlist-lan }, cluster: { nodes: 5 },
  network: { sites: { latency: 10 ms } }, workload: [{ key: k, from: 1, size: 8 B, at: 1 s, every: 2 s }] }`;
const read = () => "";
const spaceOf = (...overrides: string[]) => new Space(readLayers({ file: "s.yaml", text, read, overrides }), { read });
const samples = (space: Space) =>
  Array.from({ length: 40 }, (_, index) => space.variantAt(new Array(space.dimensions).fill(index / 39.001)).scenario);
const leastRecovery = (space: Space) =>
  Math.min(
    ...samples(space).flatMap(({ faults, duration }) =>
      faults.map((one) => duration - one.at - (one.for ?? one.restart) - (one.drain ?? 0)),
    ),
  );

describe("the space of a search", { tags: "slow" }, () => {
  test.each(["cluster.nodes=1", "cluster.nodes=2", "cluster.nodes=30", "duration=2 s", "duration=5 h"])(
    "leaves the time to recover after invented faults, with %s",
    (setting) =>
      expect(leastRecovery(spaceOf(setting, "explore={ faults: all, recovery: 45 s }"))).toBeGreaterThanOrEqual(45e9),
  );

  test("moves no fault into the last third", () => {
    expect(leastRecovery(spaceOf("faults=[{ pause: 1, at: 15 s, for: 20 s }]"))).toBeGreaterThanOrEqual(20e9);
  });

  test("has only the chosen kinds, and refuses one that would do nothing", () => {
    const faults = samples(spaceOf("explore.faults=[pause, degrade]")).flatMap(({ faults }) => faults);
    expect(new Set(faults.flatMap(kindsOfFault))).toEqual(new Set(["pause", "loss", "delay", "duplicate"]));
    expect(() => spaceOf("explore.faults=[clock]")).toThrow("clock cannot affect");
  });

  test.each([
    ["pause", 0],
    ["crash", 1],
  ])("under a %s, keeps %i limits on a rate", (kind, count) => {
    const space = spaceOf("expect={ bytes.perSecond.max: { max: 1 KiB/s } }", `explore.faults=[${kind}]`);
    expect(space.variantAt([0.5]).scenario.expect).toHaveLength(count);
  });

  test("sets limits on latency aside, and keeps a budget for its own span", () => {
    const limits = "expect={ dissemination.t100: [{ max: 1 s }], bytes.total: { max: 1 MiB } }";
    const { skipped, base } = spaceOf(limits, "explore={ faults: all, recovery: 100 s }");
    expect(skipped).toEqual(["dissemination.t100"]);
    expect(base.scenario).toMatchObject({ duration: 130e9, expect: [{ metric: "bytes.total", scope: { to: 60e9 } }] });
  });
});
