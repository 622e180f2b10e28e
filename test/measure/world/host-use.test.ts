import { describe, expect, test } from "vitest";
import { parseScenario, simulate } from "../../../src/index.ts";
import { HostUseProbe } from "../../../src/measure/world/host-use.ts";
import { clusterOf, crash, relayed, version } from "../rig.ts";

const text = (more: string) => `name: s
duration: 5 s
protocol: { module: p.mjs }
cluster: { nodes: 2 }
network: { sites: { latency: 1 ms } }
workload: [{ key: k, from: 1, at: 4 s, size: 8 B }]
${more}`;

function measured(publish: string, more = "") {
  const read = () => `export default { name: "p", start: (host) => ({
    publish(item) { const send = () => host.send(2, item, { bytes: 99, items: [item] }); ${publish} },
    receive: (from, item) => host.deliver(item, from),
  }) };`;
  return simulate(parseScenario(text(more), { read }), { allowCode: true }).measurements;
}

describe("a module is judged by what it does", () => {
  test("a timer earns it rounds in its deadline, and a comment does not", () => {
    const [plain, commented, delayed] = ["send()", "send() /* host.after() */", 'host["after"](5e9, send)'].map(
      (code) => measured(code).dissemination.account,
    );
    expect(commented.deadline).toBe(plain.deadline);
    expect(plain.deadline).toBeLessThan(2e9);
    expect(delayed).toMatchObject({ done: 1, missed: 0, late: 0 });
  });

  test.each([
    ["/* host.wallTime() */", true],
    ['host["wallTime"]()', undefined],
  ])("a clock fault with %s", (code, isIgnored) => {
    expect(measured(code, "faults: [{ at: 1 s, clock: { node: 1, offset: 1 s } }]").ignoredClock).toBe(isIgnored);
  });
});

test("memberlist has no worst crash, even if it happens to keep to its overlay", () => {
  const scenario = parseScenario(text("").replace("module: p.mjs", "preset: consul-lan"), {
    set: ["cluster.overlay=line"],
  });
  expect(simulate(scenario).measurements.worstCrash).toBeUndefined();
});

describe("the use of the host", () => {
  const scenario = clusterOf(3);
  const update = version("k", 1, 0);
  const steps = {
    published: (probe) => probe.stored(0, 1, update),
    relayed: (probe) => probe.stored(0, 2, relayed(update)),
    sent: (probe) => probe.messageSent(0, 1, {}),
    "copy-sent": (probe) => probe.messageSent(0, 1, { infoCount: 1 }),
    "copy-heard": (probe) => probe.messageReceived(0, 2, { infoCount: 1 }, 1),
    heard: (probe) => probe.messageReceived(0, 2, {}, 1),
    echoed: (probe) => probe.messageReceived(0, 1, {}, 1),
    "other-sent": (probe) => probe.messageSent(0, 2, {}),
    "other-heard": (probe) => probe.messageReceived(0, 3, {}, 2),
    crashed: (probe) => probe.fault(0, crash(1)),
    skewed: (probe) => probe.fault(0, { kind: "clock" }),
    deliver: (probe) => probe.hostUsed("deliver"),
    wallTime: (probe) => probe.hostUsed("wallTime"),
  };

  function probeAfter(script: string): HostUseProbe {
    const probe = new HostUseProbe(scenario);
    for (const step of script.split(" ")) steps[step](probe);
    return probe;
  }

  test.each([
    ["published", true],
    ["published sent heard", true],
    ["published sent heard deliver", false],
    ["published copy-sent sent heard", false],
    ["published copy-sent copy-heard", true],
    ["published sent", false],
    ["published sent echoed", false],
    ["published sent other-heard", false],
    ["published sent heard other-heard", true],
    ["published sent other-sent", false],
    ["published relayed other-sent", true],
    ["published crashed", false],
    ["published crashed sent heard", true],
    ["sent published heard crashed", false],
  ])("after '%s', the code is to blame for delivering nothing: %s", (script, isToBlame) => {
    expect(probeAfter(script).neverDelivers).toBe(isToBlame);
  });

  test("a clock is ignored only if a fault has set it and no node has read it", () => {
    const scripts = ["skewed", "skewed wallTime", "crashed"];
    expect(scripts.map((script) => probeAfter(script).ignoredClock)).toEqual([true, false, false]);
  });
});
