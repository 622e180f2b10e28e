import { expect, test } from "vitest";
import type { App } from "../../../src/node/app/interface.ts";
import { withOlderRecords, withShortRetention } from "./older-records.ts";
import { watch } from "./watch.ts";

const ids = [1, 2, 3, 4, 5];
const cutOff = (side: number[], from: number, to: number) => ({
  partition: [side, ids.filter((id) => !side.includes(id))],
  at: `${from} min`,
  for: `${to - from} min`,
});

const scenarioOf = (duration: string, faults: object[], failureTimeout = "5 min") => ({
  duration,
  cluster: { nodes: 5, join: { first: 3 } },
  workload: [{ appKeys: ["*"], failureTimeout }],
  protocol: { stallInterval: "20 s", bootstrapInterval: "20 s" },
  faults,
});

/** What the nodes hold after five hours, which outlast tombstones here. Only the first process of each runs the application. */
function valuesAfter(faults: object[], app: App) {
  withShortRetention();
  const started = new Set<number>();
  const { nodes } = watch(scenarioOf("5 h", faults), (node, host) => {
    if (!started.has(node.id)) app(node, host);
    started.add(node.id);
  });
  return [1, 2, 3, 5].map((id) => Object.fromEntries(nodes.get(id)!.getInfos("")));
}

const rollingRestart = [1, 2, 3].map((id) => ({ crash: id, at: `${30 + 10 * id} min`, restart: "1 s" }));

test.each([
  ["keeps running", []],
  ["restarts too", rollingRestart],
  ["sets its clock back", [{ clock: { node: 4, offset: "-20 min" }, at: "20 min" }]],
  ["does both", [{ clock: { node: 4, offset: "-20 min" }, at: "20 min" }, ...rollingRestart]],
])("a writer that restarts on the other side, which %s, loses nothing and brings nothing back", (_, more) => {
  const faults = [cutOff([4, 5], 2, 20), cutOff([5], 19, 270), { crash: 4, at: "15 min", restart: "10 min" }, ...more];
  const values = valuesAfter(faults, (node, host) => {
    if (node.id === 2) host.after("10 min", () => node.removeInfo("removed"));
    if (node.id !== 4) return;
    host.after("1 min", () => node.addInfo("removed", 1));
    host.after("14 min", () => node.addInfo("kept", 1));
  });
  expect(values).toEqual(Array(4).fill({ kept: 1 }));
});

test("a dead writer's last value stays removed after all who saw it have restarted", () => {
  const faults = [cutOff([5], 2, 270), { crash: 4, at: "61 s" }, ...rollingRestart];
  const values = valuesAfter(faults, (node, host) => {
    if (node.id === 4) host.after("50 s", () => node.addInfo("removed", 1));
    if (node.id === 2) host.after("10 min", () => node.removeInfo("removed"));
  });
  expect(values).toEqual(Array(4).fill({}));
});

test("a removed value does not return when it is adopted in its last hour", () => {
  withOlderRecords();
  const faults = [cutOff([3, 5], 2, 280), { crash: 5, at: "255 min", restart: "1 s" }];
  const values = valuesAfter(faults, (node, host) => {
    if (node.id === 5) node.addInfo("removed", 1, { ttl: "310 min" });
    if (node.id === 2) host.after("10 min", () => node.removeInfo("removed"));
  });
  expect(values).toEqual(Array(4).fill({}));
});

test("an adopted value with a short ttl does not return to a side whose tombstones went early", () => {
  withOlderRecords();
  const faults = [cutOff([3, 5], 271, 288), { crash: 5, at: "275 min", restart: "1 s" }];
  const values = valuesAfter(faults, (node, host) => {
    if (node.id === 5) host.after("270 min", () => node.addInfo("removed", 1, { ttl: "50 min" }));
    if (node.id !== 1) return;
    host.after("272 min", () => {
      node.removeInfo("removed");
      for (let index = 0; index < 10; index++) node.addInfo(`large:${index}`, new Uint8Array(1e6), { ttl: "1 s" });
    });
  });
  expect(values).toEqual(Array(4).fill({}));
});

test.each([
  { hours: 2.5, remover: 1, writer: 5, failureTimeout: "12 s" },
  { hours: 24, remover: 1, writer: 5, failureTimeout: "5 min" },
  { hours: 24, remover: 5, writer: 1, failureTimeout: "5 min" },
])("a removal at node $remover beats an older write after a partition of $hours hours", (given) => {
  const { hours, remover, writer, failureTimeout } = given;
  // In the long runs, earlier removals become overdue just before the partition heals.
  const from = hours === 24 ? 26.5 * 60 : 1;
  const faults = [cutOff([4, 5], from, from + 60 * hours)];
  const scenario = scenarioOf(`${from + 60 * hours + 40} min`, faults, failureTimeout);
  const { nodes } = watch(scenario, (node, host) => {
    node.removeInfo(`earlier:${node.id}`);
    if (node.id === writer) host.after(`${60 * from + 10} s`, () => node.addInfo("k", "older"));
    if (node.id === remover) host.after(`${60 * from + 20} s`, () => node.removeInfo("k"));
  });
  expect(ids.map((id) => [nodes.get(id)!.members().length, nodes.get(id)!.getInfo("k")])).toEqual(
    ids.map(() => [5, undefined]),
  );
});
