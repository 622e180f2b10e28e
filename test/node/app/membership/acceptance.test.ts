import { expect, test, vi } from "vitest";
import { memberKey } from "../../../../src/node/app/keys.ts";
import { Acceptance } from "../../../../src/node/app/membership/acceptance.ts";
import { addressOf } from "../../../gossip/support.ts";
import { Rig, text } from "../rig.ts";

function setUp(nodeId = 1) {
  const [rig, accepted] = [new Rig().withMembers({ 2: 0 }), vi.fn()];
  rig.replica.write(memberKey(1), text("record"), 0);
  Object.assign(rig.platform, { gossip: { store: rig.platform.gossip.store, nodeId, policyName: null } });
  const acceptance = new Acceptance(rig);
  const callsAfter = (seconds: number) => rig.wait(seconds) ?? accepted.mock.calls.length;
  return { rig, acceptance, accepted, callsAfter };
}

test("a node with an id is accepted by a server's second message", () => {
  const { rig, acceptance, accepted, callsAfter } = setUp();
  const [link] = [2, 3].map((id) => rig.link(id, { responseTime: Infinity }));
  acceptance.wait(accepted);
  expect(callsAfter(2)).toBe(0);
  link!.responseTime = 1;
  expect(callsAfter(1)).toBe(1);
});

test.each([
  ["confirms its record", 0, 0, [1, 1, 1]],
  ["lasts for over a second", -1, 0, [0, 1, 1]],
  ["opens later, and lasts for over a second", -1, 101e9, [0, 0, 1]],
  ["never opens", -1, -1, [0, 0, 0]],
])("a node that dialled without an id waits for a link that %s", (_, lead, since, calls) => {
  const { rig, acceptance, accepted, callsAfter } = setUp(0);
  rig.link(2, { since, responseTime: 1, confirmed: Number(rig.replica.stored(memberKey(1))!.originStamp) + lead });
  acceptance.wait(accepted);
  expect([1, 0.1, 1].map(callsAfter)).toEqual(calls);
});

test.each([
  ["notAdmitted", addressOf(2), 0, []],
  ["forwarded", addressOf(2), 0, [2]],
  ["forwarded", null, 1, []],
  ["reset", addressOf(2), 1, []],
] as const)("after %s at %s, a lone node is accepted %i times, and redials %j", (code, dialled, calls, redials) => {
  const { rig, acceptance, accepted, callsAfter } = setUp();
  rig.roster.remove(2, "left");
  acceptance.closed(rig.link(0, { dialled, since: -1 }), code);
  acceptance.wait(accepted);
  expect([callsAfter(1.9), rig.dialled]).toEqual([calls, []]);
  expect([callsAfter(0.1), rig.dialled]).toEqual([calls, redials]);
});

test.each(["it has a link", "a policy dials"])("a forwarded node does not return if %s", (why) => {
  const { rig, acceptance } = setUp();
  if (why === "it has a link") rig.link(3);
  else Object.assign(rig.platform.gossip, { policyName: "regional" });
  acceptance.closed(rig.link(0, { dialled: addressOf(2), since: -1 }), "forwarded");
  expect(rig.wait(3) ?? rig.dialled).toEqual([]);
});
