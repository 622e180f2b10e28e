import { afterEach, expect, test, vi } from "vitest";
import { metricOf, parseScenario, simulateAll } from "../../../src/index.ts";
import type { App, GossipNode } from "../../../src/node/app/interface.ts";
import { Replica } from "../../../src/node/app/store/replica.ts";
import { settingsFrom } from "../../../src/node/process/settings.ts";
import { printScenario } from "../../../src/scenario/print.ts";
import { resolvedValues } from "../../scenario/support.ts";
import { withShortRetention } from "./older-records.ts";
import { cluster, upTo, watch } from "./watch.ts";

afterEach(() => void vi.restoreAllMocks());

const valuesOf = (nodes: Map<number, GossipNode>) =>
  [...nodes.values()].map((node) => Object.fromEntries(node.getInfos("")));
const verdictOf = async (more: object, app: App) =>
  (await simulateAll(cluster({ ...more, expect: { invariants: "converge" } }), { app })).verdicts[0];

test("a scenario with an application has the defaults of Gossip.start, unless it says otherwise", async () => {
  const protocolOf = async (more: object) => (await simulateAll(cluster(more), { app() {} })).scenario.protocol;
  expect(await protocolOf({})).toMatchObject(settingsFrom({}).protocol);
  const own = settingsFrom({ preset: "cockroach-2.1", protocol: { maxHops: 5 } }).protocol;
  expect(await protocolOf({ protocol: { preset: "cockroach-2.1", maxHops: 5 } })).toMatchObject(own);
  const text =
    "{ name: a, duration: 9 s, cluster: { nodes: 3 }, network: { sites: { latency: 1 ms } }, workload: [appKeys: [k]] }";
  expect(resolvedValues(parseScenario(printScenario({ file: "a", text, read: () => "", overrides: [] })))).toEqual(
    resolvedValues(parseScenario(text)),
  );
});

test("a short ttl that replaces a value during a partition removes it everywhere", async () => {
  const more = { duration: "70 s", faults: [{ partition: [[1, 2, 4, 5], [3]], at: "5 s", for: "20 s" }] };
  const app: App = (node, host) => {
    if (node.id !== 1) return;
    node.addInfo("k", "old");
    host.after("15 s", () => node.addInfo("k", "new", { ttl: "5 s" }));
  };
  expect(valuesOf(watch(more, app).nodes)).toEqual(Array(5).fill({}));
  expect(await verdictOf(more, app)).toMatchObject({ met: true });
});

test("converge is met by busy writers, and fails with the key when nodes disagree", async () => {
  const faults = [
    { partition: [[1], [2, 3, 4, 5]], at: "5 s", for: "15 s" },
    { crash: 1, at: "6 s", restart: "1 s" },
  ];
  const app: App = (node, host) => {
    host.every("300 ms", () => node.addInfo("busy", host.random(), { ttl: 200 }));
    node.subscribe("ask", () => node.id === 1 && host.now() % 100_000 < 5000 && node.addInfo("k", 1));
    if (node.id === 2) node.addInfo("ask", 1);
  };
  expect(await verdictOf({ duration: "70 s", faults }, app)).toMatchObject({ met: true });
  // Nobody rescues what node 1 wrote before its restart.
  vi.spyOn(Replica.prototype, "republish").mockImplementation(() => {});
  const finding = expect.stringContaining('disagree on "k": node 1 lacks');
  expect(await verdictOf({ duration: "70 s", faults }, app)).toMatchObject({ met: false, finding });
});

test("sides that were apart for longer than tombstones are kept lose no write, and bring nothing back", () => {
  const faults = [{ partition: [["1-3"], ["4-5"]], at: "3 min", for: "4 h" }];
  const slow = {
    workload: [{ appKeys: ["*"], failureTimeout: "5 min" }],
    protocol: { stallInterval: "20 s", bootstrapInterval: "20 s" },
  };
  const tombstones: string[] = [];
  withShortRetention();
  const { nodes } = watch({ duration: "5 h", faults, ...slow }, (node, host) => {
    if (node.id === 1) for (const key of ["kept", "doomed:2", "doomed:4"]) node.addInfo(key, 0);
    if (node.id % 2 === 1) return;
    host.after("4 min", () => node.removeInfo(`doomed:${node.id}`));
    host.after("4 min", () => node.addInfo(`by${node.id}`, 1));
    host.after("3 h", () =>
      tombstones.push(...Object.keys(node.status().infos).filter((key) => key === `doomed:${node.id}`)),
    );
  });
  expect(tombstones).toEqual([]);
  expect(valuesOf(nodes)).toEqual(Array(5).fill({ kept: 0, by2: 1, by4: 1 }));
});

test("tombstones stay within their budget", () => {
  const { nodes } = watch({ cluster: { nodes: 2 } }, (node, host) => {
    if (node.id === 2) host.every(200, () => node.addInfo(`k${host.now()}`, new Uint8Array(500_000), { ttl: 100 }));
  });
  for (const node of nodes.values()) expect(Object.keys(node.status().infos).length).toBeLessThan(35);
});

test.each(["1 h", "-1 h"])("a clock that was off by %s leaves no damage", (offset) => {
  const faults = [
    { at: "3 s", for: "15 s", clock: { node: 2, offset } },
    { at: "25 s", powerOff: 2 },
  ];
  const { nodes, leaves } = watch({ duration: "37 s", faults }, (node, host) => {
    if (node.id === 1)
      for (const at of [1, 5, 20]) host.after(`${at} s`, () => node.addInfo(`k${at}`, 1, { ttl: "1 min" }));
  });
  expect(valuesOf(nodes)).toEqual(Array(5).fill({ k1: 1, k5: 1, k20: 1 }));
  expect(leaves.map(({ member }) => member)).toEqual([2, 2, 2, 2]);
});

test.each([[[1]], [[2]], [upTo(5)]])(
  "a clock that is set back at %j undoes no expiry, not even for a new process",
  (ids) => {
    const faults = [
      ...ids.map((node) => ({ at: "10 s", clock: { node, offset: "-1 h" } })),
      { at: "25 s", crash: 5, restart: "1 s" },
    ];
    const told: string[] = [];
    const { nodes } = watch({ duration: "40 s", faults }, (node, host) => {
      if (node.id === ids[0]) node.subscribe("", (key, value) => told.push(`${key}=${value}`));
      if (node.id === 1) for (const ttl of [5, 15, 100]) node.addInfo(`k${ttl}`, 1, { ttl: `${ttl} s` });
      if (node.id < 5) host.after("7 s", () => host.every("100 ms", () => expect(node.getInfo("k5")).toBeUndefined()));
    });
    expect(told.slice(3)).toEqual(["k5=undefined", "k15=undefined"]);
    expect(valuesOf(nodes)).toEqual(Array(5).fill({ k100: 1 }));
  },
);

test("fast clocks that are corrected one by one cut no ttl short", () => {
  const faults = upTo(5).map((node) => ({ at: "0 s", for: `${5 * node} s`, clock: { node, offset: "30 s" } }));
  const { nodes } = watch({ duration: "60 s", faults }, (node, host) => {
    if (node.id === 1) for (const at of [2, 7]) host.after(`${at} s`, () => node.addInfo("k", at, { ttl: "1 min" }));
  });
  expect(valuesOf(nodes)).toEqual(Array(5).fill({ k: 7 }));
});

test("a seed that restarts alone with its clock put back delivers what it writes", () => {
  const faults = [
    { at: "0 s", for: "9 s", clock: { node: 1, offset: "10 min" } },
    { at: "8 s", crash: 1, restart: "2 s" },
    { at: "9 s", for: "15 s", partition: [[1], [2, 3, 4, 5]] },
  ];
  let life = 0;
  const { nodes } = watch(
    { duration: "44 s", faults },
    (node) => void (node.id === 1 && node.addInfo(`life${++life}`, 1)),
  );
  expect(valuesOf(nodes)).toEqual(Array(5).fill({ life1: 1, life2: 1 }));
});

test.each([1, 5])("node %i wakes from a long pause without reporting its peers as failed", (id) => {
  const { leaves, sizeAt } = watch({ duration: "50 s", faults: [{ pause: id, at: "5 s", for: "25 s" }] });
  expect([leaves.map(({ member }) => member), upTo(5).map(sizeAt)]).toEqual([Array(4).fill(id), Array(5).fill(5)]);
});

const third = upTo(30).filter((id) => id % 3 === 1);
const rest = upTo(30).filter((id) => id % 3 !== 1);

test.each([
  { what: "a power-off", gone: [7], within: 12, fault: { powerOff: 7 } },
  { what: "the first node's crash", gone: [1], within: 12, fault: { crash: 1 } },
  { what: "the loss of a third", gone: third, within: 24, fault: { powerOff: third } },
  { what: "a partition", gone: third, within: 24, fault: { partition: [third, rest] } },
])("at 5 % loss, all notice $what within $within s, and nothing else", ({ gone, within, fault }) => {
  const network = { sites: { latency: "1 ms" }, loss: "5 %" };
  const { leaves } = watch({ duration: "60 s", cluster: { nodes: 30 }, network, faults: [{ at: "20 s", ...fault }] });
  expect(leaves.filter(({ node, member }) => gone.includes(node) === gone.includes(member))).toEqual([]);
  const inTime = leaves.filter(({ member, second }) => gone.includes(member) && second < 20 + within);
  expect(inTime).toHaveLength(gone.length * (30 - gone.length));
});

test("after a partition, a cluster returns to one link and under 600 B/s per node", () => {
  const faults = [{ at: "10 s", for: "30 s", partition: [third, rest] }];
  const { run, nodes } = watch({ duration: "4 min", cluster: { nodes: 30 }, faults, measure: { from: "3 min" } });
  expect([...nodes.values()].flatMap((node) => node.status().client.connStatus)).toHaveLength(29);
  expect(metricOf(run, "bytes.wire") / 60 / 30).toBeLessThan(600);
});

test("large values on fast links do not delay the detection of a partition", () => {
  const faults = [{ at: "10 s", partition: [["1-2"], ["3-5"]] }];
  const { leaves } = watch({ duration: "34 s", faults }, (node, host) => {
    host.every("3 s", () => node.addInfo("large", new Uint8Array(150_000)));
  });
  expect(leaves).toHaveLength(12);
});

test("when all dial a late seed at once, a write still crosses two long links at most", () => {
  const network = { sites: { names: ["a", "b", "c"], latency: "40 ms", within: "0.5 ms" } };
  const delays: number[] = [];
  const app: App = (node, host) => {
    if (node.id === 200) host.after("7 s", () => node.addInfo("at", host.now()));
    node.subscribe<number>("at", (_, at) => delays.push(host.now() - at!));
  };
  watch({ duration: "9 s", cluster: { nodes: 200 }, network, host: { persistAddresses: true } }, app, 2);
  expect(delays).toHaveLength(200);
  expect(Math.max(...delays)).toBeLessThan(3 * 40);
});
