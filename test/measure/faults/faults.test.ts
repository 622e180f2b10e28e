import { describe, expect, it } from "vitest";
import { faultsProbe, recoveryFrom } from "../../../src/measure/faults/faults.ts";
import { SpreadWatch } from "../../../src/measure/faults/spread-watch.ts";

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
    expect(recoveryFrom(200, record)).toEqual({
      membership: 30,
      connections: 60,
      dissemination: 47,
    });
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
  /** Versions, by publication and time to all nodes, in the order in which they arrive. */
  const recoveries = (
    faults: readonly { from: number; to: number }[],
    spreads: readonly (readonly [number, number])[],
  ) => {
    const watch = new SpreadWatch();
    const events = [
      ...faults.flatMap(({ from, to }, index) => [
        { time: from, happen: () => watch.faultBegan(from) },
        { time: to, happen: () => watch.faultEnded(to, index) },
      ]),
      ...spreads.map(([publishedAt, took]) => {
        const time = publishedAt + took;
        return { time, happen: () => watch.spread(time, { publishedAt, took }) };
      }),
    ];
    for (const { happen } of events.sort((a, b) => a.time - b.time)) happen();
    return faults.map((_, index) => watch.recoveredAt(index));
  };

  it("when the first version after the fault is no slower than the 99th percentile before it", () => {
    const spreads = [
      [10, 8],
      [50, 5],
      [99, 130],
      [205, 30],
      [240, 7],
      [260, 3],
    ] as const;
    expect(recoveries([{ from: 100, to: 200 }], spreads)).toEqual([247]);
  });

  it("judged in the order of publication, not of arrival", () => {
    const spreads = [
      [10, 9],
      [201, 8],
      [203, 1],
    ] as const;
    expect(recoveries([{ from: 100, to: 200 }], spreads)).toEqual([209]);
  });

  it("infos that arrive at the moment of the fault count as before it, also with several faults", () => {
    const spreads = [
      [90, 10],
      [110, 9],
      [160, 30],
      [210, 10],
      [310, 25],
    ] as const;
    const faults = [
      { from: 100, to: 150 },
      { from: 195, to: 300 },
      { from: 400, to: 410 },
    ];
    expect(recoveries(faults, spreads)).toEqual([220, 335, null]);
  });

  it("never, if there is no earlier version to compare with", () => {
    expect(recoveries([{ from: 5, to: 20 }], [[30, 5]])).toEqual([null]);
  });
});
