import { describe, expect, it } from "vitest";
import { divergenceOf } from "../../../src/measure/events/digest-trail.ts";
import { fingerprint } from "../../../src/measure/events/fingerprint.ts";
import fc from "../../property.ts";
import { ids } from "../rig.ts";

/** The course of a run in which these nodes went down one after the other. */
function courseOf(nodes: readonly number[]) {
  const probe = fingerprint();
  for (const [index, node] of nodes.entries()) probe.nodeDown!(index, node);
  return probe.trail();
}

describe("the digest trail", () => {
  it("is short, however long the run", () => {
    expect(courseOf(ids(100_000)).marks.length).toBeLessThan(600);
    expect(courseOf([])).toEqual({ events: 0, marks: "" });
  });

  it("locates an early divergence exactly, and a later one within a sixteenth of the events before it", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 3000 }), fc.nat(), (length, random) => {
        const nodes = ids(length);
        const at = random % length;
        const divergence = divergenceOf(courseOf(nodes), courseOf(nodes.with(at, 77_777)))!;
        expect(divergence.after).toBeLessThanOrEqual(at);
        expect(divergence.by).toBeGreaterThan(at);
        if (at < 32) expect(divergence).toEqual({ after: at, by: at + 1 });
        expect(divergence.by - divergence.after).toBeLessThanOrEqual(Math.max(1, divergence.after / 16 + 1));
      }),
    );
  });

  it("finds the end of the shorter of two runs", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 2000 }), fc.integer({ min: 1, max: 50 }), (length, more) => {
        const [short, long] = [courseOf(ids(length)), courseOf(ids(length + more))];
        const divergence = divergenceOf(short, long)!;
        expect(divergenceOf(long, short)).toEqual(divergence);
        expect(divergence.after).toBeLessThanOrEqual(length);
        expect(divergence.by).toBeLessThanOrEqual(length + 1);
        expect(divergence.by).toBeGreaterThan(divergence.after);
      }),
    );
  });

  it("is the same for the same run", () => {
    expect(divergenceOf(courseOf(ids(500)), courseOf(ids(500)))).toBeNull();
  });
});

it("a last mark between two regular ones is compared only with that of an equally long run", () => {
  const trail = (events: number, last: string) => ({ events, marks: "aaa".repeat(32) + last });
  expect(divergenceOf(trail(33, "bbb"), trail(34, "ccc"))).toEqual({ after: 32, by: 34 });
  expect(divergenceOf(trail(33, "bbb"), trail(33, "ccc"))).toEqual({ after: 32, by: 33 });
  const [recorded, unrecorded] = [trail(32, ""), { events: 32, marks: "" }];
  expect([divergenceOf(recorded, unrecorded), divergenceOf(unrecorded, recorded)]).toEqual([null, null]);
});
