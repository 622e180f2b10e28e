import { describe, expect, it } from "vitest";
import { formatMembership } from "../../../../src/report/run/summary/membership-words.ts";
import { terminalSummary } from "../../../../src/report/run/summary/terminal.ts";
import { madeReport, madeReports } from "../../made-reports.ts";
import { makeMeasurements } from "../../make-measurements.ts";

describe("terminalSummary", () => {
  it.each(Object.keys(madeReports))("reads well: %s", { tags: "slow" }, async (name) => {
    const text = terminalSummary(madeReport(name), 100);
    for (const line of text.split("\n").slice(1)) expect(line.length).toBeLessThanOrEqual(100);
    expect(text).not.toMatch(/NaN|undefined|null|Infinity| $/m);
    await expect(text).toMatchFileSnapshot(`snapshots/terminal-${name}.txt`);
  });
});

describe("formatMembership", () => {
  const { membership } = makeMeasurements();

  it("states the largest share if membership was never complete", () => {
    const series = [
      { time: 0, share: 0.1 },
      { time: 5, share: 0.91 },
      { time: 9, share: 0.87 },
    ];
    const never = { ...membership, time: null, complete: false, series };
    expect(formatMembership(makeMeasurements({ membership: never }))).toBe(
      "never complete: at best 91 %, 87 % known at the end",
    );
  });

  it("gives the number of losses if there are many", () => {
    const changes = Array.from({ length: 9 }, (_, index) => ({ time: (index + 1) * 1e8, complete: index % 2 === 1 }));
    const lost = { ...membership, changes, complete: false, series: [{ time: 9e8, share: 0.98 }] };
    expect(formatMembership(makeMeasurements({ membership: lost }))).toBe(
      "complete at 310 ms, then lost 5 times, last change at 900 ms; not complete at the end (98 % known)",
    );
  });
});
