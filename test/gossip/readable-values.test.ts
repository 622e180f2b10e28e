import { expect, test } from "vitest";
import { lookupMessage } from "../../src/gossip/wire/proto.ts";
import { readableValue, type ValueContext } from "../../src/gossip/wire/readable-values.ts";

const context: ValueContext = {
  clusterId: new Uint8Array(16).fill(7),
  rangeReplicas: [3, 1],
  time: 1_500_000_000_000_000_000n,
  leaseDuration: 9_000_000_000,
};
const made = Uint8Array.of(1, 2, 3);
const valueAt = (key: string) => readableValue(key, made, context);

test("B.12: the cluster's id, and whether a node is draining", () => {
  expect([valueAt("cluster-id"), valueAt("sentinel")]).toEqual([context.clusterId, context.clusterId]);
  expect(valueAt("distsql-draining:3")).toEqual(Uint8Array.of(8, 0));
  expect(valueAt("distsql-version:3")).toEqual(Uint8Array.of(8, 21, 16, 21));
});

test("B.12: who holds the first range, and until when a node counts as alive", () => {
  const range = lookupMessage("cockroach.roachpb.RangeDescriptor").decode(valueAt("first-range")).toJSON();
  expect(range.replicas).toEqual([
    { node_id: 3, store_id: 3, replica_id: 1 },
    { node_id: 1, store_id: 1, replica_id: 2 },
  ]);
  expect(range.next_replica_id).toBe(3);
  const liveness = lookupMessage("cockroach.storage.Liveness").decode(valueAt("liveness:12")).toJSON();
  expect(liveness).toMatchObject({ node_id: 12, expiration: { wall_time: "1500000009000000000" } });
});

test("all other keys keep the value that was made for them", () => {
  for (const key of ["mine", "liveness", "liveness:x", "distsql-draining:", "my-liveness:1"]) {
    expect(valueAt(key)).toBe(made);
  }
});
