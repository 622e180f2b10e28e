import { describe, expect, test } from "vitest";
import { parseScenario, simulate } from "../../src/index.ts";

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

describe("a module is judged by what it does", { tags: "slow" }, () => {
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

test("memberlist has no worst crash, even if it happens to keep to its overlay", { tags: "slow" }, () => {
  const scenario = parseScenario(text("").replace("module: p.mjs", "preset: consul-lan"), {
    set: ["cluster.overlay=line"],
  });
  expect(simulate(scenario).measurements.worstCrash).toBeUndefined();
});
