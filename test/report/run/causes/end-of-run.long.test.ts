// What users are told about a cluster that is overloaded, misses an update or ends split.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { assertScenario } from "../../../../src/index.ts";
import { folderWith, gossipsim } from "../../../cli/support.ts";
import { reportOf } from "../../../measure/support.ts";

const sites = { latency: "5 ms" };
const events = { key: "event:{node}:{seq}", from: "all", every: "1 s", size: "1 KiB" };

/** The hub has to send 20 updates of 1 KiB a second to 18 or 19 nodes, about 400 KiB/s, over a link of 244. */
const hub = {
  version: 2,
  seeds: 3,
  duration: "20 s",
  cluster: { nodes: 20, overlay: "star" },
  network: { sites, host: { up: "2 Mbit/s" } },
  workload: [events],
};

/** Seven copies of the update take 15 s on the hub's link. */
const oneLargeUpdate = {
  ...hub,
  seeds: 1,
  duration: "6 s",
  cluster: { nodes: 8, overlay: "star" },
  workload: [{ key: "blob", from: 1, at: "1 s", size: "512 KiB" }],
};

async function said(fields: object, command: string, folder = folderWith()) {
  writeFileSync(join(folder, "a.yaml"), JSON.stringify(fields));
  const [name, ...flags] = command.split(" ");
  const { code, out, err } = await gossipsim(folder, [name, "a.yaml", ...flags], { textWidth: () => 1000 });
  return { code, text: out + err };
}

const plainly = "--no-charts --no-html";
const check = "check --no-baselines --strict --no-html";
const advisedIn = (text: string) => parse(/add `(expect: .*?)`/.exec(text)[1]);

describe("an overloaded hub", () => {
  const uplink = "node 1 (`network.host.up`)";

  test.for([
    [`run ${plainly}`, {}, 0, "The cluster is overloaded"],
    [check, {}, 1, "is overloaded"],
    [`compare --vary cluster.overlay=star,line ${plainly}`, {}, 0, "no ratios for a side"],
    [`sweep ${plainly}`, { sweep: { "cluster.nodes": [8, 20] } }, 0, "no ratios for a side"],
    ["tune --minimize bytes.wire --no-charts", { tune: { "protocol.batchDelay": ["20 ms"] } }, 1, "is overloaded"],
  ] as const)("is named by %s, which advises no longer run", async ([command, more, code, verdict]) => {
    const found = await said({ ...hub, ...more }, command);
    expect([found.code, found.text]).toEqual([code, expect.stringContaining(verdict)]);
    expect(found.text).toContain(uplink);
    expect(found.text).not.toMatch(/longer/);
  });

  test.for([
    ["check --no-baselines", "report.html"],
    ["tune --minimize bytes.wire --no-charts", "a-tune/report.html"],
  ])("has its setting as code on the page of %s", async ([command, page]) => {
    const folder = folderWith();
    await said({ ...hub, tune: { "protocol.batchDelay": ["20 ms"] } }, command, folder);
    const text = readFileSync(join(folder, "reports", page), "utf8");
    expect([text.includes("(<code>network.host.up</code>)"), text.includes(uplink)]).toEqual([true, false]);
  });

  test("is not likened to a point of a sweep whose link is only busy", async () => {
    const { text } = await said(
      { ...hub, sweep: { "network.host.up": ["3.8 Mbit/s", "2 Mbit/s"] } },
      `sweep ${plainly}`,
    );
    expect([/was saturated/.test(text), /cannot keep up/.test(text), /Similarly/.test(text)]).toEqual([
      true,
      true,
      false,
    ]);
  });

  test("fails assertScenario", async () => {
    const error = await assertScenario({ name: "hub", ...hub }).catch((thrown) => thrown);
    expect(error.message.replace(/\s+/g, " ")).toContain(uplink);
    expect(error.message).not.toMatch(/longer/);
  });

  test("does not pass a budget that only the full link lets it meet", async () => {
    const limits = { "dissemination.delivered": { min: "100 %" }, "bytes.wireRate": { max: "300 KiB/s" } };
    expect(await said({ ...hub, expect: limits }, check)).toEqual({ code: 1, text: expect.stringContaining(uplink) });
  });

  test("is allowed by the advised line, and not by one that allows losses", async () => {
    const allowed = await said({ ...hub, ...advisedIn((await said(hub, check)).text) }, check);
    const lossy = await said({ ...hub, expect: { "dissemination.delivered": { min: "1 %" } } }, check);
    expect([allowed.code, lossy.code]).toEqual([0, 1]);
  });

  test("fails against the baseline of a faster link", async () => {
    const [folder, gated] = [folderWith(), { ...hub, seeds: 5, baseline: { threshold: "5 %" } }];
    await said({ ...gated, network: { sites, host: { up: "1 Gbit/s" } } }, "check --update --no-html", folder);
    expect(await said(gated, "check --no-html", folder)).toEqual({ code: 1, text: expect.stringContaining(uplink) });
  });

  test("behind a degraded link is awaited only until the deadline, and has an unfinished cost", () => {
    const { measurements, censored } = reportOf({
      version: 2,
      duration: "60 s",
      cluster: { nodes: 30, overlay: "star" },
      network: { sites: { names: ["a", "b"], latency: "10 ms", within: "1 ms" } },
      workload: [{ ...events, size: "200 B" }],
      faults: [{ at: "5 s", degrade: { nodes: 1, rate: "1 Mbit/s" } }],
    });
    const { closedAt, deadline, underWay } = measurements.dissemination.account;
    expect(measurements).toMatchObject({ overloaded: true, saturated: [{ kind: "degraded", ends: [1] }] });
    expect([closedAt - 60e9 < 1.1 * deadline, underWay]).toEqual([true, 0]);
    expect(censored).toContain("bytes.wirePerUpdate");
  });
});

describe("overload", () => {
  const app = (code: string) => ({ "app.mjs": `export default function (node, host) { ${code} }` });
  const noise = "Uint8Array.from({ length: size }, () => 256 * host.random())";
  const publishes = (size: number) =>
    `const size = ${size}; const write = () => node.addInfo("k:" + node.id, ${noise});`;
  const ownCode = { workload: [{ module: "./app.mjs" }] };

  // At 1 KiB the hub sends about 400 KiB/s, and each leaf receives 21.
  test.for([
    ["an uplink", { host: { up: "3 Mbit/s" } }, { host: { up: "4 Mbit/s" } }],
    ["a downlink", { host: { down: "120 kbit/s" } }, { host: { down: "300 kbit/s" } }],
    ["a shallow buffer", { host: { up: "2 Mbit/s" }, buffer: "20 ms" }, { host: { up: "8 Mbit/s" }, buffer: "20 ms" }],
  ] as const)("of %s begins where the load exceeds its capacity", ([, slow, fast]) => {
    const overloadedWith = (network: object) =>
      reportOf({ ...hub, network: { sites, ...network } }).runs.map(({ metrics }) => metrics.overloaded);
    expect([overloadedWith(slow), overloadedWith(fast)]).toEqual([Array(3).fill(1), Array(3).fill(0)]);
  });

  test("of a processor names it", async () => {
    // The hub sends or receives 400 updates a second, which now take at least 4 ms each.
    const faults = [{ at: "2 s", slow: { node: 1, factor: "x1000" } }];
    const { text } = await said({ ...hub, network: { sites }, faults }, check);
    expect(text).toMatch(/processor of node 1 \(`host.processing`/);
  });

  test("is not one large update whose queue drains, in any command", async () => {
    const tuned = { ...oneLargeUpdate, tune: { "protocol.batchDelay": ["20 ms"] } };
    const all = [
      await said(oneLargeUpdate, check),
      await said(oneLargeUpdate, `compare --vary cluster.overlay=star,line ${plainly}`),
      await said(tuned, "tune --minimize bytes.wirePerUpdate --no-charts"),
    ];
    expect(all.map(({ code, text }) => [code, /overloaded|broken|delivered less/.test(text)])).toEqual(
      Array(3).fill([0, false]),
    );
  });

  test("is not a backlog that ended before the run did", () => {
    const faults = [{ at: "5 s", for: "10 s", degrade: { nodes: 1, rate: "2 Mbit/s" } }];
    const { metrics } = reportOf({ ...hub, seeds: 1, network: { sites }, faults });
    expect(metrics).toMatchObject({ overloaded: 0, "dissemination.delivered": 1 });
  });

  test("of an application takes writes that go on", () => {
    const once = app(`${publishes(512 * 1024)} if (node.id === 1) host.after(1000, write);`);
    const always = app(`${publishes(64 * 1024)} const tick = () => { write(); host.after(1000, tick); }; tick();`);
    const [drains, grows] = [once, always].map(
      (files) => reportOf({ ...oneLargeUpdate, duration: "10 s", ...ownCode }, files).measurements,
    );
    expect([drains, grows].map(({ saturated, overloaded }) => [saturated[0].atEnd, overloaded])).toEqual([
      [true, undefined],
      [true, true],
    ]);
  });
});

describe("a broadcast that a restarting node misses", () => {
  const restart = {
    version: 2,
    seeds: 1,
    protocol: { preset: "memberlist-lan" },
    cluster: { nodes: 16 },
    network: { sites },
    workload: [{ key: "config", from: 2, at: "12 s", size: "200 B" }],
    faults: [{ at: "10 s", crash: 3, restart: "5 s" }],
    duration: "100 s",
  };

  test.for([`run ${plainly}`, check, `compare --vary faults.0.restart=5s,6s ${plainly}`, `sweep ${plainly}`])(
    "has its wait in %s, and both remedies where it is judged or explained",
    async (command) => {
      const { text } = await said({ ...restart, sweep: { "cluster.nodes": [16, 17] } }, command);
      expect(text).toMatch(/did not reach every node within \d+ min( \d+ s)? after the end/);
      if (/^(compare|sweep)/.test(command)) return;
      expect(text).toMatch(
        /add `expect: \{ dissemination.delivered.*`; if the cluster is only slow, try a longer `duration`/,
      );
    },
  );

  test("passes with the advised line", async () => {
    expect((await said({ ...restart, ...advisedIn((await said(restart, check)).text) }, check)).code).toBe(0);
  });

  test("is timed from the restart to the end, and its baseline does not hold the wait", async () => {
    const { metrics, censored } = reportOf(restart);
    for (const name of ["dissemination.t100.max", "catchUp.max"])
      expect([metrics[name], censored.includes(name)]).toEqual([85e9, true]);
    const folder = folderWith();
    const allowed = { ...restart, ...advisedIn((await said(restart, check)).text) };
    await said({ ...allowed, name: "a", seeds: 3, baseline: { threshold: "5 %" } }, "check --update --no-html", folder);
    expect(readFileSync(join(folder, "reports/baselines/a.yaml"), "utf8")).not.toMatch(/wait(?:ed|ing)/i);
  });

  test("is not awaited if the node then goes down for good", () => {
    const faults = [...restart.faults, { at: "60 s", powerOff: 3 }];
    const { account } = reportOf({ ...restart, faults }).measurements.dissemination;
    expect([account.missed, account.closedAt, account.inVain]).toEqual([1, 100e9, undefined]);
  });

  test("is advised no longer run behind a permanent partition", async () => {
    const { text } = await said({ ...restart, faults: [{ at: "10 s", partition: [[3], ["rest"]] }] }, check);
    expect([/did not reach every node/.test(text), /longer/.test(text)]).toEqual([true, false]);
  });
});

describe("a split", () => {
  test.for(["189 s", "199 s", "339 s"])("that heals in the extra time is connected, also after %s", (duration) => {
    const { metrics } = reportOf({
      version: 2,
      duration,
      protocol: { preset: "cockroach-2.0" },
      cluster: { nodes: 16 },
      network: { sites },
      workload: [{ key: "config", from: 2, at: "12 s", size: "200 B" }],
      faults: [{ at: "10 s", for: "5 s", every: "10 s", partition: [["1-4"], ["5-16"]] }],
    });
    expect(metrics).toMatchObject({ connected: 1, "recovery.split": 0 });
  });

  test("in a cluster that is still forming is none", () => {
    const stop = { when: "membership", settle: "0 s" };
    const { runs } = reportOf({ version: 2, seeds: 10, stop, cluster: { nodes: 60 }, network: { sites } });
    expect(runs.some(({ measurements }) => measurements.isSplit)).toBe(true);
    expect(runs.map(({ metrics }) => metrics.connected)).toEqual(Array(10).fill(1));
  });

  const forgotten = {
    version: 2,
    protocol: { preset: "memberlist-lan" },
    cluster: { nodes: 20 },
    network: { sites },
    faults: [{ at: "30 s", for: "2 min", partition: [["1-10"], ["11-20"]] }],
  };
  const neverMet = { version: 2, cluster: { nodes: 4, join: { lists: { 1: [2], 2: [1], 3: [4], 4: [3] } } } };

  test.for([forgotten, neverMet])("that lasts has no settling or recovery time: %j", (fields) => {
    const { metrics, measurements } = reportOf(fields);
    expect([metrics.connected, measurements.settled.time]).toEqual([0, null]);
    for (const name of ["settled.time", "recovery.connections", "recovery.membership", "recovery.dissemination"])
      expect(metrics[name], name).toBeNull();
  });

  test.for(["settled.time", "recovery.connections"])("that lasts violates a limit on %s", async (name) => {
    expect((await said({ ...forgotten, expect: { [name]: { max: "3 min" } } }, `run ${plainly}`)).code).toBe(1);
  });
});
