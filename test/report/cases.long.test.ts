import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { folderWith, gossipsim } from "../cli/support.ts";
import { reportOf } from "../measure/support.ts";

const cases = fileURLToPath(new URL("cases/", import.meta.url));

async function said(command: string, ...more: string[]) {
  const quiet = /^(?:validate|explain) /.test(command) ? [] : ["--out", folderWith()];
  if (/^(?:run|compare) /.test(command)) quiet.push("--no-charts", "--no-html");
  const { code, out, err } = await gossipsim(cases, [...command.split(" "), ...more, "--allow-code", ...quiet], {
    textWidth: () => 1000,
  });
  return { code, text: out + err };
}

describe("a run says what is wrong, and following its advice helps", () => {
  test.each([
    ["overload", 1, /cause .*overloaded.*uplink of node 1 /, "network.host.up=10Mbit/s"],
    ["wrong-cause", 1, /cause .*overloaded.*`network.host.up`/, "network.host.up=1Gbit/s"],
    [
      "udp-over-capacity",
      0,
      /all nodes, steady +~ 14\.\d KiB\/s\n[\s\S]*\n +saturated .*still queued/,
      "network.host.up=10Mbit/s",
    ],
    ["overlay-ignored", 0, /remark: `cluster.overlay` only sets the join lists/, "cluster.overlay=self-organizing"],
    ["line", 0, /remark: `cluster.overlay` only sets the join lists/, "cluster.overlay=self-organizing"],
    ["first-broadcast", 1, /✗ .*published before the other nodes started/, "workload.0.at=5s"],
    ["cut-then-crash", 1, /1 of 1 updates? did not reach[\s\S]*cause .*link down/, "faults.0.for=6s"],
    ["oversize", 0, /cause .*too large.*`protocol.udpBufferSize`/, "protocol.udpBufferSize=4KiB"],
    ["big-value", 0, /cause .*too large.*`protocol.udpBufferSize`/, "protocol.udpBufferSize=4KiB"],
    ["origin-died", 1, /cause .*"k".*crash of node 2/, "faults.0.at=11s"],
    ["slow-rounds", 0, /delivered +100 %\n[\s\S]*bytes per update +> [\s\S]*too short/, "duration=61s"],
  ])("%s", async (name, code, problem, remedy) => {
    expect(await said(`run ${name}.yaml`)).toEqual({ code, text: expect.stringMatching(problem) });
    const mended = await said(`run ${name}.yaml --set ${remedy}`);
    expect(mended).toEqual({ code: 0, text: expect.not.stringMatching(problem) });
    expect(mended.text).not.toMatch(/ missed|did not reach|saturated|stayed higher/);
  });

  test("a fault before the traffic is steady is marked, and --verbose says where to move it", async () => {
    const command = "run harmless-fault.yaml --verbose";
    expect(await said(command)).toEqual({
      code: 0,
      text: expect.stringMatching(/~ not steady before the fault[\s\S]*move the first fault to 60 s/),
    });
    expect(await said(`${command} --set faults.0.at=60s`)).toEqual({
      code: 0,
      text: expect.not.stringMatching(/not steady|too early|(?<!updates that )did not reach|saturated|stayed higher/),
    });
  });

  test("a rate before the first push/pull is not called steady, and the advised duration shows the true one", async () => {
    expect((await said("run early-steady.yaml")).text).toMatch(/expected; not steady: .*push\/pull.*`duration: 60 s`/);
    expect(await said("run early-steady.yaml --set duration=60s")).toEqual({
      code: 1,
      text: expect.stringMatching(/all nodes, steady +[\d.]+ KiB\/s/),
    });
  });

  test("a workload of another release gets a remark, and the first line names the protocol", async () => {
    const mixed = "run second.yaml --set";
    const { text } = await said(mixed, "workload=[{ use: cockroach-25.4 }]");
    expect(text).toMatch(
      /^second: .*; cockroach-2.1 with database traffic, .*\n[\s\S]*\nremark: .*`protocol.preset: cockroach-25.4`/,
    );
    expect(
      (await said(mixed, "workload=[{ use: cockroach-25.4 }]", "--set", "protocol.preset=cockroach-25.4")).text,
    ).not.toContain("remark:");
  });

  test("a module that ignores the overlay gets a remark, and an endless loop is its own mistake", async () => {
    expect((await said("run noise.yaml --seed 1 --set cluster.overlay=line")).text).toMatch(
      /remark .*`host.neighbours`/,
    );
    expect(await said("run timer-loop.yaml")).toEqual({
      code: 2,
      text: expect.stringMatching(/timer-loop.mjs: node 1 .*endless loop/),
    });
  });
});

test.each([
  { module: "./push.mjs" },
  { module: "./push-pull.mjs" },
  { module: "./rumour.mjs", options: { k: 20 } },
  { preset: "memberlist-lan" },
])("the time bound holds for %j on a line, which the examples keep to", (protocol) => {
  const { metrics, measurements } = reportOf({
    duration: "40 s",
    protocol,
    cluster: { nodes: 12, overlay: "line" },
    network: { sites: { latency: "200 ms" } },
    workload: [{ key: "k", from: 1, at: "20 s", size: "64 B" }],
  });
  expect(metrics["bound.stretch.max"]).toBeGreaterThanOrEqual(1);
  expect([measurements.leftOverlay, metrics["bound.time"] > 2.2e9]).toEqual(
    protocol.module ? [undefined, true] : [true, false],
  );
});

test("an announced leave loses no membership, nor does a rolling restart at round intervals slow gossip down", async () => {
  expect((await said("run clean-leave.yaml")).code).toBe(0);
  const restarted = (fault: object) =>
    reportOf({
      duration: "4 min",
      protocol: { preset: "memberlist-lan", compression: false },
      cluster: { nodes: 16, join: { first: 3 }, start: { within: "5 s" } },
      workload: [{ key: "k:{node}", from: "all", size: "9 B", at: "10 s", every: "15 s", phase: "random" }],
      faults: [{ at: "70 s", each: "6 s", restart: "3 s", ...fault }],
    });
  const { metrics, measurements } = restarted({ stop: "all", drain: "2 s" });
  expect([metrics["membership.lost"], measurements.faults.at(-1).impact.spread.recovered]).toEqual([0, true]);
  expect(restarted({ crash: [5] }).metrics["membership.lost"]).toBe(1);
});

test("the rate per node is per live node", () => {
  const { metrics } = reportOf({ duration: "20 s", cluster: { nodes: 6 }, faults: [{ crash: [5, 6], at: "5 s" }] });
  expect(metrics["steady.bytesPerSecondPerNode"]).toBe(metrics["steady.bytesPerSecond"] / 4);
});

test("the steady window of memberlist follows its push/pull period, which grows with the cluster", () => {
  const { bytes } = reportOf({
    duration: "70 s",
    protocol: { preset: "memberlist-lan", compression: false },
    cluster: { nodes: 40 },
  }).measurements;
  expect(bytes.unsteady.reason).toContain("push/pull (1 min)");
});

test("a module without timers gets no rounds to make up for what it lost", async () => {
  const { text } = await said(
    "run timer-loop.yaml --set protocol.module=./no-relay.mjs --set cluster.overlay=line --set duration=12s",
  );
  expect(text).toMatch(/delivered +40 % .*did not reach every node/);
});

test("a side that is mostly under way has no ratio for the bytes that it has not sent yet", async () => {
  const { text } = await said("compare slow-rounds.yaml --vary protocol.options.interval=2s,100ms --seeds 5");
  expect(text).toMatch(/bytes per update +> [^×]*\n/);
  expect(text).toMatch(/all nodes, steady +~ /);
});

test("a dense random overlay is drawn", async () => {
  expect(await said("validate dense-random.yaml --print")).toMatchObject({ code: 0 });
});

test("explain ranks causes by their sums over all hops", async () => {
  const { text } = await said(
    "explain second.yaml --key k --set cluster.nodes=14 --set cluster.overlay=line --set protocol.batchDelay=50ms --set",
    "workload=[{ key: k, from: 1, at: 2 s, size: 9 B }]",
  );
  expect(text).toMatch(/because +node \d+ waited for its next batch[^;]*on\s+12\s+more\s+hops/);
});

describe("compare", () => {
  test("does not call an unnoticed outage better, and it violates the limit", async () => {
    const { text } = await said("compare unnoticed-outage.yaml --set protocol.suspicionMult=20 --seeds 5");
    expect(text).toMatch(/noticed after +[\d.]+ s +> 15 s\n/);
    expect(text).toMatch(/expect +✗ +✗\n[\s\S]*outages unnoticed +0 +1\n[\s\S]*of 20 violates/);
    expect(text).not.toContain("of 20 is better");
  });

  test("names no winner among equal protocols", async () => {
    const { text } = await said("compare noise.yaml --vary protocol.options.salt=0,1,2,3");
    expect(text).toMatch(/≈/);
    expect(text).not.toMatch(/best|better/);
  });

  test("ranks protocols by bytes per update, and with one seed only states the difference", async () => {
    const command = "compare payload-or-wire.yaml --vary protocol.preset=memberlist-lan,dskit";
    expect((await said(command)).text).toMatch(
      /memberlist-lan +dskit\n[\s\S]*bytes per update +[\d.]+ \w+ +[\d.]+ \w+ [\d.]+×/,
    );
    const { text } = await said(`${command} --seed 1 --verbose`);
    expect(text).toMatch(/wire bytes .*×[\s\S]*one seed cannot show noise/);
    expect(text).not.toMatch(/best|better|worse/);
  });

  test("answers on one screen, and counts an overlay as one setting", async () => {
    const command =
      "compare second.yaml --set cluster.overlay=random --set-both duration=12s --set-both network.sites.names=[eu] --set-both network.sites.within=";
    const { text } = await said(command);
    expect((await said(command, "--verbose")).text).toContain("cluster.overlay: not fixed → random graph of degree 4");
    expect(text.split("\n").length).toBeLessThanOrEqual(24);
  });
});

test("tune warns of settings that no fault has tested, and not once one does", async () => {
  const command = "tune tune-probes.yaml --minimize bytes.wire --runs 60";
  expect((await said(command)).text).toMatch(
    /\n +WARNING: protocol.probeInterval=1 h may break failure detection, which no fault tests/,
  );
  const faults = "faults=[{ powerOff: 6, at: 3 s }]";
  const { text } = await said(command, "--set", faults, "--set", "expect.detection.dead.max=11s");
  expect(text).not.toMatch(/may break failure detection|--set '?protocol.probeInterval=1 h/);
});

test("a run that outlasts its nodes' descriptors renews them, with or without `use`", async () => {
  const folder = folderWith({
    "s.yaml":
      "{ name: s, duration: 121 min, workload: [], protocol: { preset: cockroach-25.4 }, cluster: { nodes: 2 }, network: { sites: { latency: 1 ms } } }",
  });
  const output = async (...more) =>
    (await gossipsim(folder, ["run", "s.yaml", "--no-html", "--no-charts", ...more])).out.replace(/\s+/g, " ");
  expect(await output("--verbose")).toContain("membership known 100 %");
  expect(await output("--set", "workload=[{ use: cockroach-25.4 }]")).not.toContain("not complete");
});
