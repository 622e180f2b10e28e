import { describe, expect, onTestFinished, test } from "vitest";
import { lifeOf } from "../../../../src/gossip/extension/life.ts";
import { nanosecondsSince1970 } from "../../../../src/gossip/stamp.ts";
import { Simulation } from "../../../../src/index.ts";
import type { App } from "../../../../src/node/app/interface.ts";
import { Ephemerals } from "../../../../src/node/app/store/ephemerals.ts";
import { encodeOwnership, ownerOf, parseOwnership } from "../../../../src/node/app/store/ownership.ts";
import { encodeProvenance, provenanceKey } from "../../../../src/node/app/store/provenance.ts";
import fc from "../../../property.ts";
import { repairsDuring } from "../../histories/coverage.ts";
import { empty, Rig, text } from "../rig.ts";
import { cluster, watch } from "../watch.ts";

const ephemeral = { ephemeral: true };
const ids = [1, 2, 3, 4, 5];
const register: App = (node) => node.addInfo(`service:${node.id}`, { port: 8080 }, ephemeral);

/** Five nodes, of which the last has written "mine" under `k`. `told` has what each node's subscriber has heard. */
async function written(options: { ttl?: string } = {}, more: object = {}) {
  const told = ids.map((): unknown[] => []);
  const app: App = (node) => void node.subscribe("k", (_, value) => told[node.id - 1]!.push(value));
  const sim = await Simulation.start(cluster({ duration: "100 h", ...more }), { seed: 1, app });
  onTestFinished(async () => void (await sim.stop()));
  await sim.advance("10 s");
  await sim.node(5).addInfo("k", "mine", { ...ephemeral, ...options });
  await sim.advance("1 s");
  return { sim, told, reads: (at = ids) => Promise.all(at.map((id) => sim.node(id).getInfo("k"))) };
}

test("an ownership has the documented bits, and keeps its ttl within 0.2 %", async () => {
  expect(nanosecondsSince1970(encodeOwnership({ owner: 0x00005_abcde, ttl: 2e9 }))).toBe(0x7f_00005_abcde_0fd1n);
  const property = fc.property(fc.integer({ min: 0, max: 2 ** 40 - 1 }), fc.nat(), (owner, milliseconds) => {
    const parsed = parseOwnership(encodeOwnership({ owner, ttl: milliseconds * 1e6 }))!;
    expect(parsed.owner).toBe(owner);
    expect(parsed.ttl).toBeGreaterThanOrEqual(milliseconds * 1e6);
    expect(parsed.ttl).toBeLessThanOrEqual(milliseconds * 1.002e6);
  });
  await fc.assert(property);
});

describe("an ephemeral value", { tags: "slow" }, () => {
  test.each(["20 s", "2 min"])("returns after a partition of %s, and never goes on its writer's side", async (span) => {
    const { sim, told } = await written();
    await sim.partition([4, 5], "rest");
    await sim.advance(span);
    await sim.heal();
    await sim.advance("2 min");
    expect(told).toEqual(ids.map((id) => (id < 4 ? ["mine", undefined, "mine"] : ["mine"])));
  });

  test.each(["theirs", undefined])("is not restored over a write of %s in its writer's absence", async (value) => {
    const { sim, reads } = await written();
    await sim.partition(5, "rest");
    await sim.advance("1 min");
    await (value === undefined ? sim.node(1).removeInfo("k") : sim.node(1).addInfo("k", value));
    await sim.heal();
    await sim.advance("2 min");
    expect(await reads()).toEqual(ids.map(() => value));
  });

  test("expires on time under wrong clocks, even if its writer has just crashed", async () => {
    const { sim, told } = await written({ ttl: "3 s" });
    await sim.fault({ clock: { node: 1, offset: "1 h" } });
    await sim.fault({ clock: { node: 2, offset: "-1 h" } });
    await sim.crash(5);
    await sim.advance("1.8 s");
    expect(told.slice(0, 4)).toEqual(Array(4).fill(["mine"]));
    await sim.advance("0.4 s");
    expect(told.slice(0, 4)).toEqual(Array(4).fill(["mine", undefined]));
  });

  test("expires on time at a node that joined late", async () => {
    const { sim, reads } = await written({ ttl: "20 s" });
    await sim.crash(3);
    await sim.advance("10 s");
    await sim.restart(3);
    await sim.advance("8.8 s");
    expect(await reads([3])).toEqual(["mine"]);
    await sim.advance("0.4 s");
    expect(await reads([3])).toEqual([undefined]);
  });

  test("of a dead writer loses its data, and later its key", async () => {
    const cluster = { nodes: 5, join: { first: 2 } };
    const { sim } = await written({}, { cluster, workload: [{ appKeys: ["*"], failureTimeout: "10 min" }] });
    await sim.crash(5);
    await sim.advance("25 min");
    expect(Buffer.from((await sim.node(2).status()).infos.k!.value.rawBytes, "base64")).toHaveLength(5);
    await sim.advance("51 h");
    expect((await sim.node(2).metrics()).gauges.keys).toBe(0);
  });

  test("goes and returns with its writer inside a CockroachDB cluster", async () => {
    const { sim, told } = await written({}, { workload: [{ use: "cockroach-2.1" }, { appKeys: ["k"] }] });
    await sim.partition(5, "rest");
    await sim.advance("1 min");
    await sim.heal();
    await sim.advance("1 min");
    expect(told[0]).toEqual(["mine", undefined, "mine"]);
  });

  test("is not confused with an ordinary value that expires in 2260", () => {
    const { nodes } = watch({}, (node, host) => node.addInfo("k", 1, { ttl: Date.UTC(2260, 6) - host.now() }));
    expect(nodes.get(2)!.getInfo("k")).toBe(1);
  });

  // Node 1 has no join list, so it publishes before it hears of its earlier process.
  test.each([1, 5])("replaces that of node %i's earlier process, whose clock was ahead", (id) => {
    const faults = [
      { at: "10 s", crash: id, restart: "40 s" },
      { at: "11 s", clock: { node: id, offset: "-1 h" } },
    ];
    const { nodes } = watch({ duration: "3 min", faults }, register);
    expect([...nodes.values()].map((node) => node.getInfos("service:").size)).toEqual([5, 5, 5, 5, 5]);
  });

  test("is not resent because some other node was cut off", async () => {
    const faults = [{ at: "10 s", for: "2 min", partition: [[5], [1, 2, 3, 4]] }];
    expect((await repairsDuring(() => watch({ duration: "4 min", faults }, register))).restoration).toBe(1);
  });

  test("costs no more than a lasting one while nothing changes", () => {
    const bytes = (app: App) => watch({ duration: "5 min" }, app).run.measurements.bytes.perSecond.wire;
    expect(bytes(register)).toEqual(bytes((node) => node.addInfo(`service:${node.id}`, { port: 8080 })));
  });
});

describe("one node", () => {
  /** Node `id` of three. `told` has the keys that may have appeared or gone without a new version. */
  function node(id = 1, options = {}) {
    const rig = new Rig(id, options).withMembers({ 1: 0, 2: 1, 3: 1 });
    const told: string[] = [];
    const ephemerals = new Ephemerals(rig, (key) => told.push(key));
    rig.onArrival = (info) => ephemerals.arrived(info);
    const stored = (key = "k") => rig.replica.stored(key)!;
    return {
      ...{ rig, told, ephemerals, stored },
      reads: () => rig.replica.live("k") !== undefined,
      list: (isMember: boolean) => ephemerals.memberChanged(member(9), isMember, () => {}),
      write(ttl = 0) {
        ephemerals.write("k", text("mine"), ttl);
        rig.wait(0.001);
        return stored();
      },
      /** How many ticks pass without that becoming true. */
      ticksBefore(isDone: () => boolean) {
        for (let ticks = 0; ticks < 1000; ticks++) {
          ephemerals.tick();
          if (isDone()) return ticks;
        }
        return Infinity;
      },
    };
  }
  const member = (id: number) => ({ id, address: "elsewhere:1", startedAt: 1 });
  const ownedBy = (id: number, ttl = 0) => ({ ttlStamp: encodeOwnership({ owner: ownerOf(member(id)), ttl }) });
  const following = ({ value, ttlStamp }, nanoseconds: number) => ({ time: value.time + nanoseconds, ttlStamp });

  test("reads a value only while its owner is a member, and tells of each change", () => {
    const { rig, reads, list, told } = node();
    rig.receive("k", text("v"), ownedBy(9));
    expect(reads()).toBe(false);
    for (const isMember of [true, false, true]) {
      list(isMember);
      expect(reads()).toBe(isMember);
    }
    expect(told).toEqual(["k", "k", "k"]);
  });

  test("does not take the next process with that id for the owner", () => {
    const { rig, reads, ephemerals } = node();
    ephemerals.memberChanged({ ...member(9), startedAt: 2 }, true, () => {});
    rig.receive("k", text("v"), ownedBy(9));
    expect(reads()).toBe(false);
  });

  describe("beside a process with the same hash", () => {
    const [earlier, listed] = [4096 + 1, 2 * 4096 + 2];
    function listing() {
      const made = node();
      made.rig.roster.add(9, { ...member(9), foundedAt: 1 }, lifeOf(listed));
      made.list(true);
      return made;
    }

    test("reads only what the listed one has published", () => {
      const { rig, reads } = listing();
      rig.receive("k", text("old"), { ...ownedBy(9), nodeId: 9, originStamp: earlier });
      expect(reads()).toBe(false);
      rig.receive("k", text("new"), { ...ownedBy(9), nodeId: 9, originStamp: listed });
      expect(reads()).toBe(true);
    });

    test.for([
      [earlier, false],
      [listed, true],
    ])("takes the first publisher of a republished value from its provenance: %i", ([originStamp, isRead]) => {
      const { rig, reads } = listing();
      const time = rig.now;
      rig.receive(provenanceKey("k"), encodeProvenance({ key: "k", nodeId: 9, originStamp, time }));
      rig.receive("k", text("v"), { ...ownedBy(9), time });
      expect(reads()).toBe(isRead);
    });

    test("does not take that one's values for its own", () => {
      const { rig, reads } = node();
      rig.onArrival = () => {};
      const ttlStamp = encodeOwnership({ owner: ownerOf(rig.roster.self), ttl: 0 });
      rig.receive("k", text("old"), { ttlStamp, nodeId: 1, originStamp: earlier });
      expect(rig.replica.stored("k")?.isEmpty).toBe(false);
      expect(reads()).toBe(false);
    });
  });

  test.for([
    ["a republished copy", 2, false],
    ["a new write", 128, true],
  ])("counts a ttl from the arrival, whatever its clock says: with %s", ([, later, isRenewed]) => {
    const { rig, reads, list } = node();
    list(true);
    const first = rig.receive("k", text("v"), ownedBy(9, 2e9));
    rig.clockOffset = 3600;
    rig.wait(1.9);
    expect(rig.replica.ephemeral.expiryOf("k", first)).toBeCloseTo(3702e9, -7);
    rig.receive("k", text("v"), following(first, later));
    expect(reads()).toBe(true);
    rig.wait(0.2);
    expect(reads()).toBe(isRenewed);
  });

  test.for([
    [1, [9], 12],
    [2, [9], 14],
    [1, [8, 9], 12],
    [1, [7, 8, 9], 600],
  ])("with id %i retracts the values of the absent %j after %i ticks, dated 1 ns later", ([id, owners, ticks]) => {
    const { rig, stored, ticksBefore } = node(id);
    const [{ key, value, ttlStamp }] = owners.map((owner) => rig.receive(`k${owner}`, text("v"), ownedBy(owner)));
    expect(ticksBefore(() => stored(key).isEmpty)).toBe(ticks);
    expect([stored(key).value.time, stored(key).ttlStamp]).toEqual([value.time + 1, ttlStamp]);
  });

  test("waits anew for an owner that was back in between", () => {
    const { rig, stored, ticksBefore, list, ephemerals } = node();
    rig.receive("k", text("v"), ownedBy(9));
    for (const isMember of [false, false, true]) {
      list(isMember);
      ephemerals.tick();
    }
    list(false);
    expect(ticksBefore(() => stored().isEmpty)).toBe(12);
  });

  test.for([true, false])("adopts a value only if its owner is a member: %s", (isMember) => {
    const { rig, stored, list } = node();
    list(isMember);
    rig.replica.republish(rig.receive("k", text("v"), ownedBy(9)));
    expect([stored().nodeId, stored().isEmpty]).toEqual([1, !isMember]);
  });

  test.for([
    ["a retraction", 1, {}, 24],
    ["an older node's retraction", 1, { ttlStamp: 3600e9 }, 24],
    ["a removal", 128, { ttlStamp: 3600e9 }, 0],
  ])("reads a member's value after %s only while it may be restored", ([, later, fields, ticks]) => {
    const { rig, reads, list, ticksBefore, told } = node();
    list(true);
    rig.receive("k", empty, { ...following(rig.receive("k", text("v"), ownedBy(9)), later), ...fields });
    expect([ticksBefore(() => !reads()), told]).toEqual([ticks, ticks > 0 ? ["k"] : []]);
  });

  test("restores its own value 1 ns after a retraction, and then keeps it", () => {
    const { rig, write, stored, reads, ticksBefore } = node();
    const own = write();
    rig.receive("k", empty, following(own, 1));
    expect([stored().isEmpty, stored().value.time]).toEqual([false, own.value.time + 2]);
    expect(ticksBefore(() => !reads())).toBe(Infinity);
  });

  test.for([
    ["a lasting write", {}, 2],
    ["another node's ephemeral write", ownedBy(9), 2],
    ["a write of its earlier process", ownedBy(1), 1],
  ])("yields its key only to other nodes: %s", ([, fields, writer]) => {
    const { rig, write, stored } = node();
    write();
    rig.receive("k", text("other"), { ...fields, time: rig.now + 3600e9 });
    expect(stored().nodeId).toBe(writer);
  });

  test("replaces whatever arrives before it is ready", () => {
    const { rig, write, stored } = node(1, { isHolding: true });
    write();
    rig.receive("k", text("other"), { time: rig.now + 3600e9 });
    rig.replica.release(() => {});
    expect(stored().nodeId).toBe(1);
  });

  test("retracts its own value after the ttl, and any copy that comes back", () => {
    const { rig, write, stored } = node();
    const own = write(2e9);
    rig.wait(1.9);
    expect(stored().isEmpty).toBe(false);
    rig.wait(0.2);
    expect([stored().isEmpty, parseOwnership(stored().ttlStamp)?.ttl]).toEqual([true, 0]);
    rig.receive("k", text("mine"), following(own, 2));
    expect(stored().isEmpty).toBe(true);
  });

  test("does not end a value by the ttl of the one before", () => {
    const { rig, write, stored, ephemerals } = node();
    write(2e9);
    ephemerals.disown("k");
    write();
    rig.wait(3);
    expect(stored().isEmpty).toBe(false);
  });

  test.for([
    [[9], true],
    [[7, 8, 9], false],
  ])("retracts its values as it leaves, and those of the absent %j: %s", ([owners, isRetracted]) => {
    const { rig, write, stored, reads, ephemerals } = node();
    write();
    for (const owner of owners) rig.receive(`k${owner}`, text("v"), ownedBy(owner));
    ephemerals.leave();
    expect([reads(), stored().isEmpty, stored("k9").isEmpty]).toEqual([false, true, isRetracted]);
  });
});
