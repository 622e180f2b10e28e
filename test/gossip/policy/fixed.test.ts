import { expect, test } from "vitest";
import { fixedPolicy } from "../../../src/gossip/policy/fixed.ts";

// It decides from its list alone, so it gets no facts.
const policy = fixedPolicy({ dials: ["b:1"], admits: ["c:1", "d:1"] })(undefined as never);

test("a fixed overlay dials and admits exactly its neighbours", () => {
  expect(policy.peers()).toEqual(["b:1"]);
  const answers = ["b:1", "c:1", "d:1"].map((address) => policy.admit({ peerId: 2, address }));
  expect(answers).toEqual(["reject", "accept", "accept"]);
  expect(policy.limits(1000)).toEqual({ outgoing: 1, incoming: 2 });
});

test("it never bootstraps, follows a forward, tightens or culls", () => {
  const answers = [policy.bootstraps(), policy.followsForward("e:1"), policy.shortcut(), policy.cull()];
  expect(answers).toEqual([false, false, null, null]);
});
