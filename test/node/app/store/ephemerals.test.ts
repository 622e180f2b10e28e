import { describe, expect, onTestFinished, test } from "vitest";
import { nanosecondsSince1970 } from "../../../../src/gossip/stamp.ts";
import { Simulation } from "../../../../src/index.ts";
import type { FullApp } from "../../../../src/node/app/interface.ts";
import { encodeOwnership, parseOwnership } from "../../../../src/node/app/store/ownership.ts";
import fc from "../../../property.ts";
import { repairsDuring } from "../../histories/coverage.ts";
import { cluster, watch } from "../watch.ts";

const ephemeral = { ephemeral: true };
const ids = [1, 2, 3, 4, 5];
const register: FullApp = (node) => node.addInfo(`service:${node.id}`, { port: 8080 }, ephemeral);

/** Five nodes, of which the last has written "mine" under `k`. `told` has what each node's subscriber has heard. */
async function written(options: { ttl?: string } = {}, more: object = {}) {
  const told = ids.map((): unknown[] => []);
  const app: FullApp = (node) => void node.subscribe("k", (_, value) => told[node.id - 1]!.push(value));
  const sim = await Simulation.start(cluster({ duration: "100 h", ...more }), { seed: 1, app });
  onTestFinished(async () => void (await sim.stop()));
  await sim.advance("10 s");
  await sim.node(5).addInfo("k", "mine", { ...ephemeral, ...options });
  await sim.advance("1 s");
  return { sim, told, reads: (at = ids) => Promise.all(at.map((id) => sim.node(id).getInfo("k"))) };
}

test("an ownership has the documented bits, and keeps its ttl within 0.2 %", () => {
  expect(nanosecondsSince1970(encodeOwnership({ owner: 0x00005_abcde, ttl: 2e9 }))).toBe(0x7f_00005_abcde_0fd1n);
  const property = fc.property(fc.integer({ min: 0, max: 2 ** 40 - 1 }), fc.nat(), (owner, milliseconds) => {
    const parsed = parseOwnership(encodeOwnership({ owner, ttl: milliseconds * 1e6 }))!;
    expect(parsed.owner).toBe(owner);
    expect(parsed.ttl).toBeGreaterThanOrEqual(milliseconds * 1e6);
    expect(parsed.ttl).toBeLessThanOrEqual(milliseconds * 1.002e6);
  });
  fc.assert(property);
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
    const { sim } = await written({}, { workload: [{ appKeys: ["*"], failureTimeout: "10 min" }] });
    await sim.crash(5);
    await sim.advance("25 min");
    expect(Buffer.from((await sim.node(2).status()).infos.k!.value.rawBytes, "base64")).toHaveLength(5);
    await sim.advance("3 h");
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
    const bytes = (app: FullApp) => watch({ duration: "5 min" }, app).run.measurements.bytes.perSecond.wire;
    expect(bytes(register)).toEqual(bytes((node) => node.addInfo(`service:${node.id}`, { port: 8080 })));
  });
});
