import { describe, expect, test } from "vitest";
import { assertScenario, defineScenario, simulate } from "../../../src/index.ts";
import { snapshotOf } from "../../../src/kernel/state.ts";
import { formatDisagreement } from "../../../src/measure/states/difference.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";
import { reportOf } from "../support.ts";

test.each([
  [null, { a: 1, b: 2 }, { b: 2, a: 1 }],
  [null, new Set([1, 2]), new Set([2, 1])],
  ['state is "1" on node 2; 1 on nodes 1, 3', 1, "1", 1],
  ["state[0] is 1 on node 1; 2 on node 2 (2 of 2 entries differ)", [1, 2], [2, 1]],
  ['state["k"] is 0x0a on node 1; missing on node 2', new Map([["k", Buffer.of(10)]]), new Map()],
  [expect.stringMatching(/^state is …x+a" on node 1; …x+b" on node 2$/), `${"x".repeat(99)}a`, `${"x".repeat(99)}b`],
])("the difference between the nodes' states is %s (%#)", (text, ...states) => {
  expect(formatDisagreement(states.map((state, index) => [index + 1, snapshotOf(state)]))).toEqual(text);
});

test("a view of a buffer is compared by its own bytes", () => {
  const bytes = Uint8Array.of(1, 2, 3, 4, 5, 6);
  const views = [
    bytes.subarray(0, 2),
    bytes.subarray(2, 4),
    new DataView(bytes.buffer, 3, 1),
    new Uint16Array(bytes.buffer, 4),
  ];
  expect(views.map((view) => snapshotOf(view).text)).toEqual(["0x0102", "0x0304", "0x04", "0x0506"]);
});

test.each([undefined, Promise.resolve(1), new WeakMap(), new (class Opaque {})(), () => 1])(
  "refuses %o, which would always agree",
  (state) => {
    expect(() => snapshotOf(state)).toThrow(/^state: /);
  },
);

describe("invariants: converge", () => {
  const fields = {
    name: "s",
    duration: "60 s",
    cluster: { nodes: 3 },
    network: { sites: { latency: "1 ms" } },
    workload: [{ key: "k", from: 1, size: "8 B", at: "2 s" }],
    expect: { invariants: "converge" },
  };
  const verdict = (code, faults = []) =>
    simulate(defineScenario({ ...fields, faults }), code).measurements.invariants?.text;
  const start = (host) => {
    host.state(() => host.id === 3);
    return { publish() {} };
  };

  test("compares the nodes that run, and needs two", () => {
    const code = { protocol: { name: "p", start } };
    expect(verdict(code)).toContain("state is true on node 3; false on nodes 1–2");
    expect(verdict(code, [{ crash: 3, at: "5 s" }])).toBeUndefined();
    expect(verdict(code, [{ crash: [2, 3], at: "5 s" }])).toContain("fewer than two");
  });

  test("compares applications", () => {
    expect(verdict({ app: (node, host) => host.state(() => node.getInfo("k") !== undefined) })).toBeUndefined();
    expect(verdict({ app: (node, host) => host.state(() => node.id) })).toContain("1 on node 1; 2 on node 2");
  });

  /** Sends each write once, to the nodes `to`, and keeps it on a disk. */
  const withDisk = (to, more = (_host, _disk) => {}) => {
    const disks = [[], [], [], []];
    return {
      name: "p",
      start(host) {
        more(host, disks[host.id]);
        return {
          publish(item) {
            for (const peer of to) host.send(peer, item, { bytes: 99, items: [item] });
          },
          receive(from, item) {
            disks[host.id].push(item);
            host.deliver(item, from);
          },
        };
      },
    };
  };

  test("counts what a node recovers from its disk, and says how to report that", () => {
    const restart = [{ crash: 3, at: "5 s", restart: "1 s" }];
    const recover = (host, disk) => disk.map((item) => host.deliver(item, host.id));
    expect(verdict({ protocol: withDisk([2, 3]) }, restart)).toMatch(/node 3 lacks k.*disk needs host.deliver/);
    expect(verdict({ protocol: withDisk([2, 3], recover) }, restart)).toBeUndefined();
  });

  test("does not excuse a lost update without faults", async () => {
    const agree = (host) => host.state(() => null);
    await expect(assertScenario(fields, { protocol: withDisk([2], agree) })).rejects.toThrow(
      /1 of 1 update did not reach/,
    );
    await assertScenario(fields, { protocol: withDisk([2, 3], agree) });
  });

  test.each([
    [{ period: "60 s" }, /period: expected a function/],
    [{ options: { mode: { type: "choice", choices: ["a"], default: "a" } } }, /mode: .*list its choices/],
  ])("says how to declare %j", (declared, message) => {
    expect(() => verdict({ protocol: { name: "p", start, ...declared } })).toThrow(message);
  });

  /** A folder with a scenario `s.yaml`, whose protocol is this code. */
  const folderOf = (code: string, more = {}) =>
    folderWith({ "s.yaml": JSON.stringify({ ...fields, protocol: { module: "p.mjs" }, ...more }), "p.mjs": code });

  test("tells code that reports nothing what to call", async () => {
    const folder = folderOf('export default { name: "p", start: () => ({ publish() {} }) };');
    const { out } = await gossipsim(folder, ["run", "s.yaml", "--allow-code", "--no-charts"]);
    expect(out).toMatch(/delivery was reported with host\.deliver.*neither host\.state nor/s);
    expect(out).not.toMatch(/did not reach|never got/);
  });

  test.each([["check"], ["compare", "--vary", "cluster.nodes=3,4"], ["sweep"]])(
    "%s tells it too",
    { tags: "slow" },
    async (name, ...flags) => {
      const code = 'export default { name: "p", start: () => ({ publish: (mail) => mail.deliver?.() }) };';
      const folder = folderOf(code, { sweep: { "cluster.nodes": [3, 4] } });
      const last = name === "check" ? "--update" : "--no-charts";
      const { out } = await gossipsim(folder, [name, "s.yaml", "--allow-code", "--no-html", ...flags, last]);
      expect(out).toContain("delivery was reported with host.deliver");
      expect(out).not.toContain("did not reach");
    },
  );

  const flood = `export default { name: "p", start(host) {
    const seen = new Set();
    host["state"](() => seen);
    return {
      publish({ key }) { seen.add(key); for (const peer of [2, 3]) host.send(peer, key, 20); },
      receive: (_, key) => void seen.add(key),
    };
  } };`;

  test.each(["", "// No need for host.deliver."])("judges states whatever the source says: %j", async (comment) => {
    const folder = folderOf(`${comment}\n${flood}`);
    await expect(assertScenario(`${folder}/s.yaml`, { allowCode: true })).resolves.toBeDefined();
  });

  test.each([
    [[{ crash: 3, at: "1 s" }], true],
    [[{ partition: [[1], [2, 3]], at: "1 s", for: "5 s" }], undefined],
  ])("blames the code for missing deliveries only if a publisher was heard: %j", (faults, expected) => {
    const protocol = { name: "p", start: (host) => ({ publish: ({ key }) => host.send(2, key, 20) }) };
    expect(simulate(defineScenario({ ...fields, faults }), { protocol }).measurements.neverDelivers).toBe(expected);
  });

  test("applies CockroachDB's time limit only if its protocol runs", () => {
    const short = defineScenario({ ...fields, duration: "10 s" });
    expect(simulate(short, { protocol: withDisk([2, 3]) }).measurements.invariants).toBeNull();
    expect(() => simulate(short)).toThrow("cannot be converge: the cluster may take until");
  });

  test.each(["wallTime", "now", "random", "after", "send"])("explains a call of %s without its host", (method) => {
    const protocol = { name: "p", start: ({ [method]: detached }) => detached() };
    expect(() => verdict({ protocol })).toThrow(`write host.${method}(…)`);
  });

  test("tells a protocol that is given as an object", () => {
    const protocol = { name: "p", start: () => ({ publish() {} }) };
    return expect(assertScenario(fields, { protocol })).rejects.toThrow(
      /^(?!.*did not reach).*delivery was reported with host.deliver/s,
    );
  });
});

test.for([
  ["agree after the estimated deadline", 40, {}, undefined],
  ["differ at a deadline that the user has set", 40, { measure: { deadline: "2 s" } }, "the nodes differ"],
  ["differ across a cut", 40, { faults: [{ at: "1 s", linkDown: { between: [2, 3] } }] }, "the nodes differ"],
  ["differ if the wait runs out first", 1000, {}, "the nodes differ"],
])("behind a link that is rarely used, states %s", ([, round, more, words]) => {
  const code = `export default { name: "rare", start(host) {
    let [value, round] = [0, 0];
    const tick = () => {
      host.send(++round === ${round} && host.id === 2 ? 3 : 3 - host.id, value, 8);
      host.after(2e9, tick);
    };
    if (host.id < 3) host.after(2e9, tick);
    host.state(() => value);
    return { publish: () => void value++, receive: (_, other) => void (value = Math.max(value, other)) };
  } };`;
  const fields = {
    version: 2,
    duration: "10 s",
    protocol: { module: "./rare.mjs" },
    cluster: { nodes: 3, overlay: "line" },
    workload: [{ key: "k", from: 1, at: "6 s", size: "8 B" }],
    expect: { invariants: "converge" },
  };
  const { invariants } = reportOf({ ...fields, ...more }, { "rare.mjs": code }).measurements;
  expect(invariants?.text).toEqual(words && expect.stringContaining(words));
});
