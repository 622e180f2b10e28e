import { expect, test } from "vitest";
import { healingProbe } from "../../../src/measure/members/healing.ts";

/** Two live nodes in a run that ended at 100, with a deadline of 30. They are apart in their connections or views. */
function apartIn(what: "connections" | "views", { barriers = [], isOverloaded = false } = {}) {
  const components = new Map([1, 2].map((node) => [node, what === "views" ? 1 : node]));
  const conditions = {
    clusters: [0, 0],
    deadlines: { join: 10, detection: 20 },
    reach: { connected: () => components, isSplit: () => what === "connections" },
    paths: { barriers },
    saturation: { isOverloaded: () => isOverloaded },
    table: { live: () => [1, 2] },
  };
  const probe = healingProbe(conditions, what === "views" ? { takesForMember: () => false } : null, () => false);
  probe.ended(100);
  const lookAt = (time: number, moment = {}) => [probe.isWaiting({ time, obstacle: null, ...moment }), probe.outcome()];
  return { probe, lookAt, components, conditions };
}

const waiting = [true, "unknown"];

test("connections are awaited until they come back", () => {
  const { lookAt, components } = apartIn("connections");
  expect([lookAt(100), lookAt(900)]).toEqual([waiting, waiting]);
  components.set(2, 1);
  expect(lookAt(950)).toEqual([false, "healed"]);
});

test("a split does not heal by one side going down", () => {
  const { lookAt, conditions } = apartIn("connections");
  lookAt(100);
  conditions.table.live = () => [1];
  expect(lookAt(110)).toEqual(waiting);
});

test("a cluster that is whole only until the next fault has healed", () => {
  const { probe, lookAt, components } = apartIn("connections");
  lookAt(100);
  components.set(2, 1);
  probe.fault(105);
  components.set(2, 2);
  expect(lookAt(110)).toEqual([false, "healed"]);
});

test("views have healed once each node knows the other", () => {
  const { probe, lookAt } = apartIn("views");
  probe.viewChanged(110, 1, 2, "alive");
  expect(lookAt(110)).toEqual(waiting);
  probe.viewChanged(120, 2, 1, "alive");
  expect(lookAt(120)).toEqual([false, "healed"]);
});

test.for([
  [{ isIdle: true }, "lasted"],
  [{ obstacle: "the limit", hasGivenUp: true }, "lasted"],
  [{ obstacle: "an interrupt" }, "unknown"],
])("a wait that ends with %j has the outcome %j", ([moment, outcome]) => {
  expect(apartIn("views").lookAt(110, moment)).toEqual([false, outcome]);
});

test("a permanent cut is not awaited, and an overloaded cluster only until its deadline", () => {
  expect(apartIn("connections", { barriers: [{}] }).lookAt(100)).toEqual([false, "lasted"]);
  const { lookAt } = apartIn("connections", { isOverloaded: true });
  expect([lookAt(130), lookAt(131)]).toEqual([waiting, [false, "lasted"]]);
});
