import { expect, test, vi } from "vitest";
import { Reattachment } from "../../../../src/node/app/membership/reattachment.ts";
import { Rig } from "../rig.ts";

/** A search whose candidates are the members 2, 3 and so on. */
function setUp(length = 8) {
  const ids = Array.from({ length }, (_, at) => at + 2);
  const rig = new Rig().withMembers(Object.fromEntries(ids.map((id) => [id, 0])));
  const search = new Reattachment(rig, ids, vi.fn());
  return { rig, search, dialsIn: (seconds: number) => rig.wait(seconds) ?? rig.dialled.splice(0) };
}

test("the number of dials doubles each half second, up to 32", () => {
  const { dialsIn } = setUp(100);
  expect([0.499, ...Array(8).fill(0.5)].map((seconds) => dialsIn(seconds).length)).toEqual([
    1, 1, 2, 4, 8, 16, 32, 32, 4,
  ]);
});

test("a refusal ends the wait only when no other dial is pending", () => {
  const { rig, search, dialsIn } = setUp();
  expect(dialsIn(0.5)).toEqual([2, 3]);
  const dials = [2, 3].map((id) => {
    const link = rig.linkTo(id);
    link.hangUp("");
    search.closed(link);
    return dialsIn(0);
  });
  expect(dials).toEqual([[], [4]]);
});

test("a ping keeps its 750 ms, even when an unrelated link closes", () => {
  const { rig, search, dialsIn } = setUp();
  rig.link(2);
  rig.wait(0);
  search.closed(rig.link(50));
  expect([0.7, 0.05].map(dialsIn)).toEqual([[], [3]]);
});

test("a candidate that has left costs no time", () => {
  const { rig, dialsIn } = setUp();
  rig.roster.remove(2, "left");
  expect(dialsIn(0)).toEqual([3]);
});

test("a search that stops hangs up its own unanswered dials, and no others", () => {
  const { rig, search, dialsIn } = setUp();
  dialsIn(0.5);
  const kept = [Object.assign(rig.linkTo(2), { peerId: 2 }), rig.link(0, { dialled: "other:1" })];
  search.stop();
  expect([dialsIn(9), [...rig.extension.links]]).toEqual([[], kept]);
});

test("a server that forwards is not queued twice", () => {
  const { search, dialsIn } = setUp();
  search.forwardedBy(2);
  expect(dialsIn(1)).toEqual([2, 3]);
});

test("of two dials that are answered together, one becomes a link", () => {
  const { rig, search, dialsIn } = setUp();
  const [first] = dialsIn(0.5).map((peerId) => Object.assign(rig.linkTo(peerId), { peerId }));
  search.answered(first!);
  expect([...rig.extension.links]).toEqual([first]);
});
