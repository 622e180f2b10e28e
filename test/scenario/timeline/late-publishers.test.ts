import { expect, test } from "vitest";
import { lastScheduled } from "../../../src/scenario/timeline/duration.ts";
import { lateItems } from "../../../src/scenario/timeline/late-publishers.ts";

/** Node 2 has started by 32. */
const cluster = { nodes: [{ startDelay: 0 }, { startDelay: 30 }], start: { within: 2 } };

test.each([
  [{ at: 5 }, [37]],
  [{ at: 32 }, [64]],
  [{ at: 33 }, []],
  [{ at: 5, drawn: 1 }, [32]],
])("a publisher that may not have started for %j begins by %j", (item, times) => {
  const workload = [{ infos: [], from: [1, 2], ...item }];
  expect(lateItems({ workload, cluster })).toMatchObject(times.map((at) => ({ from: [2], at })));
});

test.each([
  ["a late publisher's first update", { infos: [], from: [2], at: 5 }, 37],
  ["the last update of a replay", { replay: [{ at: 1 }, { at: 90 }] }, 90],
])("a run has to last until %s", (_, item, time) => {
  expect(lastScheduled({ workload: [item], cluster, network: {}, faults: [] })).toBe(time);
});
