import { describe, expect, it } from "vitest";
import { savingsOf } from "../../src/report/run/savings.ts";
import { terminalSummary } from "../../src/report/run/terminal.ts";
import { reportOf } from "./simulated-report.ts";

const quiet = "duration: 12 s\nnetwork: { sites: { latency: 5 ms } }";
const usual = "workload: [{ use: cockroach-2.1 }]";

describe("the summary of a run", () => {
  it("predicts how much `highWaterStamps: delta` saves, as a run confirms", { tags: "slow" }, () => {
    const scenario = (stamps: string) =>
      `${quiet}\ncluster: { nodes: 24 }\n${usual}\nprotocol: { highWaterStamps: ${stamps} }`;
    const [full, delta] = [reportOf(scenario("full")), reportOf(scenario("delta"))];
    const bytes = [full, delta].map(({ runs }) => runs[0]?.measurements.bytes);
    const saved = (bytes[1]?.byComponent.stamps ?? 0) / (bytes[0]?.byComponent.stamps ?? 1);
    const said = bytes[0]?.changedStamps ?? 0;
    expect(Math.abs(said - saved) / saved).toBeLessThan(0.15);
    expect(savingsOf(full)[0]).toMatch(
      /^[\d.]+ % of the payload bytes are high-water stamps; `highWaterStamps: delta` sends [\d.]+ % of them\.$/,
    );
  });

  it("does not praise the time of the few versions that reached every node", () => {
    const halves = `${quiet}\n${usual}\ncluster: { nodes: 4 }\nfaults: [{ at: 50 ms, partition: [[1, 2], [3, 4]] }]`;
    const text = terminalSummary(reportOf(halves), 1000);
    expect(text).toMatch(/delivered .* \d+ of \d+ updates did not reach every node/);
    expect(text).toMatch(/median update +> /);
  });
});
