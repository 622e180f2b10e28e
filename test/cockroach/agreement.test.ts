import { expect, test } from "vitest";
import { agreement } from "../../src/cockroach/invariants/agreement.ts";

test("nodes disagree while one has long hidden an ephemeral value that another reads", () => {
  const probe = agreement({ versions: new Map(), nodes: new Map(), streams: new Map() }, false);
  probe.ephemeralChanged(1e9, 1, "k", true);
  probe.ephemeralChanged(20e9, 2, "k", false);
  expect(() => probe.ended(21e9)).not.toThrow();
  expect(() => probe.ended(60e9)).toThrow('nodes 1 and 2 disagree on "k"');
  probe.stored(61e9, 1, { key: "k" });
  expect(() => probe.ended(90e9)).not.toThrow();
});
