import { describe, expect, it } from "vitest";
import { faultsProbe, recoveryFrom } from "../../../src/measure/faults/faults.ts";
import { SpreadWatch } from "../../../src/measure/faults/spread-watch.ts";
import { pairsOf } from "../rig.ts";

const changes = [
  { time: 101, complete: false },
  { time: 230, complete: true },
];
const record = {
  membership: { time: 40, complete: true, changes, series: [], down: 0 },
  quiet: [
    { from: 50, to: 100 },
    { from: 260, to: 400 },
  ],
  spreadAgain: 247,
  settle: 20,
  endTime: 400,
};

describe("recovery from a fault", () => {
  it("ends when membership, connections and dissemination are back to normal", () => {
    expect(recoveryFrom(200, record)).toEqual({ membership: 30, connections: 60, dissemination: 47 });
  });

  it("takes no time if nothing was disturbed", () => {
    expect(recoveryFrom(310, record)).toMatchObject({ membership: 0, connections: 0 });
  });

  it.each([
    [80, 0],
    [81, 179],
    [399, 0],
    [400, null],
  ])("that ends at %i needs a whole quiet span after it, or quiet until the end: %s", (to, connections) => {
    expect(recoveryFrom(to, record)).toMatchObject({ connections });
  });

  it.each([
    [30, 10],
    [40, 0],
    [101, 129],
    [230, 0],
  ])("that ends at %i has full membership %i later", (to, membership) => {
    expect(recoveryFrom(to, record)).toMatchObject({ membership });
    expect(recoveryFrom(to, { ...record, membership: { time: null, changes } })).toMatchObject({ membership: null });
  });

  it("is timed for each of several overlapping faults", () => {
    const probe = faultsProbe(String);
    for (const effect of ["a", "b"]) probe.fault(1, effect, true);
    for (const time of [200, 210]) probe.fault(time, "a", false);
    expect(probe.measurement(record)).toMatchObject([
      { words: "a", to: 200, recovery: { connections: 60 } },
      { to: null },
    ]);
  });

  it("never ends if nothing improves, and is not measured for a permanent fault", () => {
    const broken = { ...record, membership: { ...record.membership, changes: changes.slice(0, 1) }, quiet: [] };
    expect(recoveryFrom(200, broken)).toMatchObject({ membership: null, connections: null });
    expect(recoveryFrom(null, record)).toBeNull();
  });
});

describe("dissemination is back to normal", () => {
  /** `faults` and `versions` are spans of time. That of a version lasts until it has reached all nodes. */
  function recoveries(faults: string, versions: string) {
    const watch = new SpreadWatch();
    const events = [
      ...pairsOf(faults).flatMap(([from, to], index) => [
        { time: from, happen: () => watch.faultBegan(from) },
        { time: to, happen: () => watch.faultEnded(to, index) },
      ]),
      ...pairsOf(versions).map(([publishedAt, time]) => ({
        time,
        happen: () => watch.spread(time, { publishedAt, took: time - publishedAt }),
      })),
    ];
    for (const { happen } of events.sort((a, b) => a.time - b.time)) happen();
    return pairsOf(faults).map((_, index) => watch.recoveredAt(index));
  }

  it.each([
    ["when a version is no slower than the p99 before", "100-200", "10-18 50-55 99-229 205-235 240-247 260-263", [247]],
    ["judged in the order of publication, not of arrival", "100-200", "10-19 201-209 203-204", [209]],
    ["never, if there is no earlier version to compare with", "5-20", "30-35", [null]],
  ])("%s", (_, faults, versions, expected) => {
    expect(recoveries(faults, versions)).toEqual(expected);
  });

  it("infos that arrive at the moment of the fault count as before it, also with several faults", () => {
    expect(recoveries("100-150 195-300 400-410", "90-100 110-119 160-190 210-220 310-335")).toEqual([220, 335, null]);
  });
});
