import { describe, expect, test } from "vitest";
import { second } from "../../../src/kernel/time.ts";
import { membershipProbe } from "../../../src/measure/members/convergence.ts";
import { runMetrics } from "../../../src/measure/metrics/metric-values.ts";
import { membershipPicture } from "../../../src/report/run/charts/chart-membership.ts";
import { reportOf } from "../../report/simulated-report.ts";
import { decidingCaseProbe, run } from "../../running.ts";
import { parse } from "../../scenario/support.ts";

const joining = (delay: string, within = "0 s") =>
  `duration: 50 s
protocol: { preset: memberlist-lan }
cluster:
  groups: [{ name: old, nodes: 5 }, { name: new, nodes: 1, startDelay: ${delay} }]
  start: { within: ${within} }
network: { sites: { latency: 0.5 ms } }`;
const scenarioOf = (text: string) => parse(`name: small\n${text}`);

describe("a late node's join", () => {
  test("is timed from its own start, while figures keep the moment", () => {
    const report = reportOf(joining("40 s"));
    const { measurements } = report.runs[0]!;
    const moment = measurements.membership.time!;
    expect(moment).toBeGreaterThan(40 * second);
    expect(runMetrics(measurements).metrics["membership.time"]).toBe(moment - 40 * second);
    expect(membershipPicture(report)?.panels[0]?.marks?.[0]).toMatchObject({ x: moment, label: /^complete at 4/ });
  });

  test("is explained by the last node to know", () => {
    const text = joining("40 s", "2 s");
    const [scenario, { runs }] = [scenarioOf(text), reportOf(text)];
    const explaining = decidingCaseProbe(scenario, "membership.time");
    run(scenario, { seed: 1, probes: explaining.probes });
    expect(explaining.decidingCase()?.case.time).toBe(runs[0]!.measurements.membership.time);
  });
});

test.each([
  [[0, 0, 0], undefined],
  [[0, 10, 10], 12],
  [[0, 10, 13], 14],
])("with delays of %j, the late start is %s", (startDelays, expected) => {
  const probe = membershipProbe({ startDelays, rejoin: 10, onFirstComplete() {} });
  for (const [index, time] of [1, 12, 14].entries()) probe.nodeUp?.(time, index + 1, null!, null!);
  expect(probe.measurement().lateStart).toBe(expected);
});
