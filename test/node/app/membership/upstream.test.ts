import { beforeEach, expect, type Mock, test, vi } from "vitest";
import { memberKey } from "../../../../src/node/app/keys.ts";
import { Upstream } from "../../../../src/node/app/membership/upstream.ts";
import { addressOf } from "../../../gossip/support.ts";
import { empty, type FakeLink, Rig } from "../rig.ts";

let rig: Rig;
let upstream: Upstream;
let parent: FakeLink;
let takeOver: Mock;

// Node 9 hangs under node 2. The succession is 1 to 6, 9, 10.
beforeEach(() => {
  rig = new Rig(9).withMembers({ 1: 0, 2: 1, 3: 1, 4: 1, 5: 1, 6: 1, 9: 2, 10: 9 });
  takeOver = vi.fn();
  upstream = new Upstream(rig, { holder: 1, takeOver });
  parent = rig.link(2);
  upstream.heardFrom(2);
});

function close(link = parent, code: "reset" | "forwarded" = "reset"): void {
  link.hangUp("");
  upstream.closed(link, code);
  rig.wait(0);
}

const answer = (id: number) => upstream.answered(Object.assign(rig.linkTo(id), { peerId: id }));

test("a node whose parent answers leaves the search to it for 3 s", () => {
  parent.ping = () => rig.timers.after(1, () => upstream.answered(parent));
  upstream.search();
  rig.wait(2.9);
  expect(rig.dialled).toEqual([]);
  rig.wait(0.2);
  expect(rig.dialled).toEqual([1]);
});

test("without answers it dials ever more of those before it, never its child, and then takes over", () => {
  upstream.search();
  const rounds = [0.7, 0.5, 0.5, 0.5].map((seconds) => rig.wait(seconds) ?? rig.dialled.splice(0));
  expect(rounds).toEqual([[], [1], [3, 4], [5, 6]]);
  expect(takeOver).not.toHaveBeenCalled();
  rig.wait(10);
  expect(takeOver).toHaveBeenCalledOnce();
});

test("refusals cost no time, and the first to answer becomes the parent", () => {
  close();
  for (const id of [1, 2]) close(rig.linkTo(id));
  rig.wait(0.25);
  answer(4);
  expect([upstream.parent, rig.linkTo(3)]).toEqual([4, undefined]);
  upstream.heardFrom(4);
  rig.wait(10);
  expect(rig.dialled).toEqual([1, 2, 3, 4]);
});

test("a server whose forward leads nowhere is asked once more", () => {
  close();
  for (let times = 0; times < 2; times++) {
    answer(1);
    close(rig.linkTo(1), "forwarded");
    rig.wait(0.5);
  }
  expect(rig.dialled).toEqual([1, 1, 2]);
});

test("a parent's goodbye moves the node before the link closes", () => {
  rig.receive(memberKey(2), empty);
  upstream.left(2);
  upstream.heardFrom(2);
  rig.wait(0);
  expect(rig.dialled).toEqual([1]);
});

test("the end of a link after its goodbye does not cut the next dial short", () => {
  rig.receive(memberKey(2), empty);
  upstream.left(2);
  rig.wait(0.1);
  close();
  expect(rig.dialled).toEqual([1]);
});

test("when the new parent leaves before the next sentinel, the search starts over from the present ranks", () => {
  close();
  for (const id of [1, 2]) close(rig.linkTo(id));
  answer(3);
  // The next candidate of the first search is now a child.
  rig.roster.graph.set(4, 9);
  rig.receive(memberKey(3), empty);
  upstream.left(3);
  rig.wait(10);
  expect(rig.dialled).toEqual([1, 2, 3, 1, 2, 5, 6]);
});

test("the named parent changes only if that connects the graph", () => {
  rig.link(3);
  upstream.heardFrom(3);
  expect(upstream.parent).toBe(2);
  rig.roster.graph.set(2, 0);
  expect(upstream.parent).toBe(3);
});

test("a node bypasses its parent only while it hears the root through another link, or is the root", () => {
  const other = rig.link(3);
  expect([2, 0, 3].map((id) => upstream.heardFrom(id) ?? upstream.bypasses(2))).toEqual([false, true, true]);
  other.hangUp("");
  expect(upstream.bypasses(2)).toBe(false);
});

test("losing another link, or one of two to the parent, starts no search", () => {
  for (const id of [0, 2, 3]) close(rig.link(id));
  expect([rig.wait(5) ?? rig.dialled, vi.mocked(parent.ping).mock.calls]).toEqual([[], []]);
});

test("a caller is no answer to a search, and a second search does not start beside the first", () => {
  close();
  upstream.search();
  upstream.answered(rig.link(10));
  expect([upstream.parent, rig.wait(0.5) ?? rig.dialled]).toEqual([2, [1, 2]]);
});

test("outside a search, a dialled server replaces only a parent that is gone", () => {
  const server = rig.link(3, { dialled: addressOf(3) });
  expect(upstream.answered(server) ?? upstream.bypasses(2)).toBe(false);
  parent.hangUp("");
  expect([rig.link(4), server].map((link) => upstream.answered(link) ?? upstream.parent)).toEqual([2, 3]);
});

test("a new root names its former parent for as long as that link lasts", () => {
  expect(upstream.heardFrom(0) ?? upstream.parent).toBe(2);
  parent.hangUp("");
  expect(upstream.parent).toBe(0);
});

test.each(["a sentinel", "a takeover"])("a search that has ended with %s does not block the next one", (end) => {
  upstream.search();
  rig.wait(0);
  if (end === "a sentinel") upstream.heardFrom(2);
  rig.wait(20);
  upstream.search();
  expect(rig.wait(0) ?? parent.ping).toHaveBeenCalledTimes(2);
});

test("the root neither searches nor takes a server for its parent", () => {
  rig = new Rig().withMembers({ 2: 0 });
  upstream = new Upstream(rig, { holder: 1, takeOver });
  upstream.answered(rig.link(2, { dialled: addressOf(2) }));
  upstream.search();
  expect([rig.wait(20) ?? upstream.parent, takeOver.mock.calls]).toEqual([0, []]);
});

test("a node stops waiting for a parent that answered and then hangs up", () => {
  upstream.search();
  rig.wait(0);
  upstream.answered(parent);
  close();
  expect(rig.dialled).toEqual([1]);
});

test("a forward on another link does not disturb the wait for a parent that has answered", () => {
  upstream.search();
  rig.wait(0);
  upstream.answered(parent);
  close(rig.link(5), "forwarded");
  expect(rig.wait(2.9) ?? rig.dialled).toEqual([]);
});

test("a node without a parent returns to a server whose first message was a forward", () => {
  close();
  close(Object.assign(rig.linkTo(1), { peerId: 1 }), "forwarded");
  expect(rig.wait(0.5) ?? rig.dialled).toEqual([1, 1]);
});

test("a neighbour is named as the parent only once it is a member", () => {
  parent.hangUp("");
  rig.link(7);
  upstream.heardFrom(7);
  expect(upstream.parent).toBe(2);
  rig.withMembers({ 7: 1 });
  expect(upstream.parent).toBe(7);
});

test("under a policy, a lost parent starts no search", () => {
  Object.defineProperty(rig.platform.gossip, "policyName", { value: "regional" });
  close();
  expect(rig.wait(5) ?? rig.dialled).toEqual([]);
});
