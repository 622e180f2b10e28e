import { expect, test } from "vitest";
import { metricOf, simulate, simulateAll } from "../../../src/index.ts";
import type { App, GossipNode } from "../../../src/node/app/interface.ts";
import { cluster, watch } from "./watch.ts";

const load: App = (node, host) => {
  host.every("1 s", () => node.addInfo(`load:${node.id}`, host.random(), { ttl: "5 s" }));
};

test("a run is a function of the seed and of what the application publishes", () => {
  const fingerprint = (app: App, seed = 1) => simulate(cluster({ duration: "7 s" }), { app, seed }).fingerprint;
  const saying =
    (text: string): App =>
    (node) =>
      node.addInfo(`say:${node.id}`, text);
  expect(fingerprint(load)).toBe(fingerprint(load));
  expect(fingerprint(load)).not.toBe(fingerprint(load, 2));
  expect(fingerprint(saying("yes"))).not.toBe(fingerprint(saying("no!")));
});

test("an application's keys are measured, and can be limited", async () => {
  const limits = (max: string) => ({ "bytes.infos": { keys: "load:*", max } });
  const verdict = async (max: string) => {
    const scenario = cluster({ seeds: 2, duration: "14 s", workload: [{ appKeys: ["load:*"] }], expect: limits(max) });
    return (await simulateAll(scenario, { app: load })).verdicts.map(({ met }) => met);
  };
  expect([await verdict("1 MiB"), await verdict("10 KiB")]).toEqual([[true], [false]]);
  expect(() => cluster({ workload: [{ appKeys: ["store:*"] }], expect: limits("1 B") })).toThrow(
    'no key of this scenario fits "load:*"',
  );
  const idle = simulate(cluster(), { app: () => {} });
  expect(metricOf(simulate(cluster(), { app: load }), "bytes.infos")).toBeGreaterThan(metricOf(idle, "bytes.infos"));
});

test("it starts anew after a crash, waits during a pause, and says goodbye in a stop that drains", () => {
  const starts: number[] = [];
  const ticks = new Map<number, number>();
  const faults = [
    { at: "8 s", crash: 2, restart: "2 s" },
    { at: "8 s", pause: 3, for: "4 s" },
    { at: "8 s", stop: 4, drain: "1 s" },
  ];
  const scenario = { duration: "15.5 s", faults, cluster: { nodes: 5, start: { within: "0 s" } } };
  const { leaves, nodes } = watch(scenario, (node, host) => {
    starts.push(node.id);
    host.every("1 s", () => ticks.set(node.id, (ticks.get(node.id) ?? 0) + 1));
    return () => node.addInfo("bye", node.id);
  });
  expect(starts.sort()).toEqual([1, 2, 2, 3, 4, 5]);
  expect([1, 2, 3, 4].map((id) => ticks.get(id))).toEqual([15, 12, 11, 7]);
  expect(leaves.filter(({ node }) => node === 1).map(({ what, member }) => [what, member])).toEqual([
    ["left", 4],
    ["failed", 2],
  ]);
  expect(nodes.get(5)!.getInfo("bye")).toBe(4);
});

test.each([
  { how: "crashes", fault: { crash: 1 } },
  { how: "loses power", fault: { powerOff: 1 } },
  { how: "stops", fault: { stop: 1, drain: "1 s" } },
])("the cluster stays whole, and becomes quiet, after its first node $how", { tags: "slow" }, ({ fault }) => {
  const more = { duration: "100 s", cluster: { nodes: 20 }, faults: [{ at: "10 s", ...fault }] };
  const { leaves, nodes } = watch(more, (node, host) => {
    const peers = () =>
      node
        .status()
        .client.connStatus.map(({ connStatus }) => connStatus.nodeId)
        .join();
    // Between two culls.
    host.after("28 s", () => node.addInfo(`before:${node.id}`, peers()));
    host.after("42 s", () => node.addInfo(`after:${node.id}`, peers()));
  });
  nodes.delete(1);
  expect(leaves.map(({ member }) => member)).toEqual(Array(19).fill(1));
  expect(new Set([...nodes.values()].map((node) => node.status().connectivity.sentinelNodeId)).size).toBe(1);
  const witness = nodes.get(2)!;
  expect(witness.getInfos("after:").size).toBe(19);
  expect([...witness.getInfos("after:").values()]).toEqual([...witness.getInfos("before:").values()]);
});

test("the sides of a long partition find each other again, and agree on writes and removals", { tags: "slow" }, () => {
  const faults = [{ at: "10 s", for: "5 min", partition: [["1-3"], ["4-6"]] }];
  const { nodes, leaves } = watch({ duration: "7 min", cluster: { nodes: 6 }, faults }, (node, host) => {
    if (node.id === 1) node.addInfo("doomed", 1);
    if (node.id === 2) host.after("1 min", () => node.addInfo("owner", 2));
    if (node.id === 5) host.after("2 min", () => node.addInfo("owner", 5));
    if (node.id === 6) host.after("2 min", () => node.removeInfo("doomed"));
  });
  expect(leaves).toHaveLength(18);
  for (const node of nodes.values()) {
    expect([node.members().length, Object.fromEntries(node.getInfos(""))]).toEqual([6, { owner: 5 }]);
  }
});

test("a write wins over the value that it replaces, even from a clock that is behind", () => {
  const faults = [{ at: "0 s", clock: { node: 2, offset: "-400 ms" } }];
  const { nodes } = watch({ faults }, (node, host) => {
    if (node.id === 1) host.after("3 s", () => node.addInfo("turn", "question"));
    if (node.id === 2) node.subscribe("turn", (_, value) => value === "question" && node.addInfo("turn", "answer"));
  });
  expect([...nodes.values()].map((node) => node.getInfo("turn"))).toEqual(Array(5).fill("answer"));
});

test("it runs beside CockroachDB's own gossip, and on a fixed overlay", () => {
  for (const more of [
    { workload: [{ use: "cockroach-2.1" }], protocol: {} },
    { cluster: { nodes: 5, overlay: "ring" } },
  ]) {
    const { nodes } = watch({ ...more, expect: { invariants: "hold" } }, load);
    expect([...nodes.values()].map((node) => [node.members().length, node.getInfos("load:").size])).toEqual(
      Array(5).fill([5, 5]),
    );
  }
});

test.each<[App, RegExp]>([
  [(node) => node.addInfo("", 1), /^app: node \d at \S+ \S+: TypeError: expected a key/],
  [
    (node, host) => void host.after("2 s", () => node.id === 3 && JSON.parse("{")),
    /^app: node 3 at 2\.\d+ s: SyntaxError/,
  ],
  [
    (async (node: GossipNode) => await node.ready()) as never,
    /is async, and would resume only after the run.*host\.after and host\.every/,
  ],
])("an application that fails ends the run, with the node and the time", (app, message) => {
  expect(() => simulate(cluster(), { app })).toThrow(message);
});
