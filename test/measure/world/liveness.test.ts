import { expect, test } from "vitest";
import { followLiveness } from "../../../src/measure/world/liveness.ts";
import { ids } from "../rig.ts";

test.for([63, 64, 65, 128, 1000])("all of %i nodes stay live until they go down", (count) => {
  const probe = followLiveness(() => {});
  for (const node of ids(count)) probe.nodeUp(0, node);
  probe.nodeDown(1, 2);
  expect(ids(count + 1).filter((node) => !probe.isLive(node))).toEqual([2, count + 1]);
});
