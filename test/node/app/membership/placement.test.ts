import { expect, test, vi } from "vitest";
import { nodeKey } from "../../../../src/gossip/keys.ts";
import { encodeNodeDescriptor } from "../../../../src/gossip/wire/descriptors.ts";
import { TreePlacement } from "../../../../src/node/app/membership/placement.ts";
import { planMoves } from "../../../../src/node/app/membership/tree-plan.ts";
import { ownDescriptor } from "../../../../src/node/process/own-descriptor.ts";
import { addressOf, second } from "../../../gossip/support.ts";
import fc from "../../../property.ts";
import { Rig } from "../rig.ts";

/** Node 4 is a child of the root, as are 2 and 3 in its own region. It has just dialled node 2. */
function setUp() {
  const [rig, adopt] = [new Rig(4).withMembers({ 1: 0, 2: 1, 3: 1, 4: 1 }), vi.fn()];
  for (const nodeId of [1, 2, 3, 4]) {
    const locality = [{ key: "region", value: nodeId === 1 ? "eu" : "us" }];
    const descriptor = ownDescriptor("cockroach-25.4", { nodeId, address: addressOf(nodeId), locality, startedAt: 0n });
    rig.receive(nodeKey(nodeId), encodeNodeDescriptor(descriptor, rig.platform.gossip.options.descriptorFields));
  }
  rig.link(1);
  const placement = new TreePlacement(rig, adopt);
  placement.review(1, 1);
  const answer = (responseTime: number) =>
    placement.answered(Object.assign(rig.linkTo(2), { peerId: 2, responseTime }));
  return { rig, placement, adopt, answer };
}

test("a node leaves its parent only once the gateway has accepted it", () => {
  const { rig, adopt, answer } = setUp();
  expect([Number.POSITIVE_INFINITY, 1].map((time) => answer(time) ?? rig.extension.isLinked(1))).toEqual([true, false]);
  expect(adopt).toHaveBeenCalledExactlyOnceWith(2);
});

test.each([
  ["its own region", 3, true],
  ["no region", 5, false],
])("a forward to a member in %s (node %i) completes the move: %s", (_, id, isMoved) => {
  const { rig, placement, adopt } = setUp();
  rig.withMembers({ 5: 2 });
  placement.forwardedBy(2);
  placement.answered(rig.link(id, { dialled: addressOf(id), responseTime: 1 }));
  expect([adopt.mock.calls, rig.extension.isLinked(1)]).toEqual([isMoved ? [[id]] : [], !isMoved]);
});

test("it stays if the gateway has become its child meanwhile", () => {
  const { rig, answer } = setUp();
  rig.roster.graph.set(2, 4);
  expect(answer(1) ?? rig.extension.isLinked(1)).toBe(true);
});

test("an unreachable gateway takes turns with other members, backing off to a dial a minute", () => {
  const { rig, placement } = setUp();
  rig.timers.every(second, () => placement.review(1, 1));
  expect(rig.wait(60) ?? rig.dialled.splice(0)).toEqual([2, 3, 2, 3, 2]);
  expect(rig.wait(180) ?? rig.dialled).toHaveLength(3);
  expect(rig.extension.links.size).toBe(2);
});

test("from any tree, the plan leads to one in which each region and zone has one way in", async () => {
  const member = fc.record({ pick: fc.nat(), tiers: fc.array(fc.constantFrom("a", "b", "c"), { maxLength: 3 }) });
  const property = fc.property(fc.array(member, { maxLength: 60, size: "max" }), (drawn) => {
    const members = drawn.map(({ pick, tiers }, index) => ({
      id: index + 1,
      parent: index === 0 ? 0 : 1 + (pick % index),
      locality: tiers.map((value) => ({ key: "tier", value })),
    }));
    const moves = planMoves(members, 5);
    expect([...moves].filter(([id, parent]) => parent >= id)).toEqual([]);
    for (const domain of ["", "a", "b", "ab", "bb", "abc"]) {
      const isInside = (id: number) => drawn[id - 1]?.tiers.join("").startsWith(domain);
      const gateways = members.filter(({ id, parent }) => isInside(id) && !isInside(moves.get(id) ?? parent));
      expect(gateways.length).toBeLessThanOrEqual(1);
    }
  });
  await fc.assert(property);
});
