import { describe, expect, test } from "vitest";
import { reportOf } from "../../report/simulated-report.ts";

describe.each(["cockroach-25.4", "memberlist-lan"])("an expectation under %s", (preset) => {
  const verdictOn = (fault: string, expectation = "dissemination.delivered: { min: 100 % }") =>
    reportOf(`
duration: 12 s
protocol: { preset: ${preset} }
cluster: { nodes: 3, start: { within: 0 s } }
network: { sites: { latency: 1 ms } }
workload: [{ key: sentinel, size: 16 B, from: 1, at: 3 s, every: 2 s }]
faults: [{ at: 6 s, ${fault} }]
expect: { ${expectation} }`).verdicts[0];

  test.each([
    ["crash: all", undefined],
    ["powerOff: all", undefined],
    ["pause: all", undefined],
    ["stop: all, each: 1 s", undefined],
    ["crash: all", "dissemination.incomplete: { max: 0 }"],
    ["crash: all", "dissemination.t99.max: { max: 10 s }"],
    ["crash: all", "age: { max: 10 s, keys: sentinel }"],
    ["crash: all", "detection.undetected: { max: 0 }"],
    ["crash: 3", "dissemination.delivered: { min: 100 %, nodes: 3 }"],
  ])("is not met by nodes that have all stopped: %s, %s", (fault, expectation) => {
    expect(verdictOn(fault, expectation)).toMatchObject({
      met: false,
      finding: expect.stringMatching(/was running after [68] s/),
    });
  });

  test.each([
    ["crash: 3", undefined],
    ["pause: all, for: 500 ms", undefined],
    ["crash: all, restart: 500 ms", "dissemination.complete: { min: 1 }"],
    ["crash: all", "dissemination.delivered: { min: 100 %, to: 6 s }"],
    ["crash: all", "bytes.total: { max: 1 MiB }"],
  ])("is judged as usual otherwise: %s, %s", (fault, expectation) => {
    expect(verdictOn(fault, expectation)).toMatchObject({ met: true });
  });
});
