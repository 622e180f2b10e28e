import { describe, expect, test } from "vitest";
import { formatDuration } from "../../../src/kernel/units.ts";
import { faultLines, sentenceOf } from "../../../src/report/run/faults/fault-lines.ts";
import { s } from "../rig.ts";
import { latestReportOf } from "../support.ts";

const struck = (protocol: string, fault: object, more = {}) =>
  latestReportOf({ nodes: 10, protocol, network: { latency: "1 ms" }, faults: [{ at: "20 s", ...fault }], ...more });
const lineOf = (report) => sentenceOf(faultLines(report)[0]);

describe.for(["gossipsim", "memberlist-lan"])("with %s", (protocol) => {
  test.for([
    [{ crash: 7 }, "detection.dead.max"],
    [{ crash: [1, 2], restart: "40 s" }, "detection.dead.max"],
    [{ powerOff: 7 }, "detection.dead.max"],
    [{ stop: 7, drain: "1 s" }, "detection.dead.max"],
    [{ pause: 7, for: "40 s" }, "detection.paused.max"],
  ])("%j is noticed after %s", ([fault, metric]) => {
    const report = struck(protocol, fault, { duration: "90 s" });
    const time = report.metrics[metric];
    expect(time).toBeLessThan(20 * s);
    expect(report.metrics["fault.noticed"]).toBe(time);
    expect(lineOf(report)).toContain(time === 0 ? ": noticed at once" : `: noticed after ${formatDuration(time)}`);
  });

  test("a partition is noticed when each node knows only its half", () => {
    const halves = { partition: [["1-5"], ["6-10"]] };
    const { metrics, censored = [] } = struck(protocol, halves, { duration: "150 s" });
    expect(censored).not.toContain("fault.noticed");
    const shareAt = (time: number) => struck(protocol, halves, { duration: `${time} ns` }).metrics["membership.share"];
    const [before, after] = [-1e6, 1e6].map((offset) => shareAt(20 * s + metrics["fault.noticed"] + offset));
    expect(after).toBeCloseTo(0.5, 9);
    expect(before).toBeGreaterThan(after);
  });

  test("a fault that ends sooner leaves the time unfinished", () => {
    const report = struck(protocol, { crash: 7, restart: "2 s" });
    expect(report.metrics["fault.noticed"]).toBe(2 * s);
    expect(report.censored).toContain("fault.noticed");
    expect(lineOf(report)).toContain(": not noticed by all peers while it lasted");
  });
});

describe.for(["gossipsim", "memberlist-lan", "cockroach-25.4"])("with %s", (protocol) => {
  test("heavy loss severs nothing, and has neither time", () => {
    const report = struck(protocol, { degrade: { nodes: 8, loss: "99 %" }, for: "60 s" }, { duration: "90 s" });
    expect(report.metrics["fault.noticed"] ?? report.metrics["fault.closed"] ?? null).toBeNull();
    expect(lineOf(report)).not.toMatch(/noticed|closed/);
  });

  test("the peak of a crash is above the steady rates", () => {
    const { metrics } = struck(protocol, { crash: 7 });
    const steady = Math.max(metrics["beforeFaults.wirePerSecond"], metrics["steady.wirePerSecond"]);
    expect(metrics["fault.peakWirePerSecond"]).toBeGreaterThan(steady);
  });
});

test.for(["gossipsim", "cockroach-25.4"])("%s closes its connections one latency after a crash", (protocol) => {
  const report = struck(protocol, { crash: 7 });
  expect(report.metrics["fault.closed"]).toBe(1e6);
  expect(lineOf(report)).toContain("connections closed after 1 ms");
  expect("fault.noticed" in report.metrics).toBe(protocol === "gossipsim");
});
