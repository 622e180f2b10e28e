import { expect, test } from "vitest";
import { watch } from "../../node/app/watch.ts";

// Connections are reset within a millisecond, but members are dropped only after about 10 s.
test.each([
  { duration: "7 s", listed: 3, undetected: 1, account: { done: 0, underWay: 1 } },
  { duration: "14.5 s", listed: 3, undetected: 1, account: { done: 0, underWay: 1 } },
  { duration: "18 s", listed: 2, undetected: 0, account: { done: 1, underWay: 0 } },
])("a crash at 5 s counts as detected at $duration only if members() agrees", ({ duration, listed, ...detection }) => {
  const { run, sizeAt } = watch({ duration, cluster: { nodes: 3 }, faults: [{ at: "5 s", crash: 3 }] });
  expect([1, 2].map(sizeAt)).toEqual([listed, listed]);
  expect(run.measurements.detection).toMatchObject(detection);
});
