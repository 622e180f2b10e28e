import { describe, expect, it } from "vitest";
import { renderSummary } from "../../../../src/report/html/page.ts";
import { buildReport, type Report } from "../../../../src/report/run/report.ts";
import { runPage } from "../../../../src/report/run/summary/page.ts";
import { madeReport, madeReports } from "../../made-reports.ts";
import { makeMeasurements, makeScenario, runWith } from "../../make-measurements.ts";

const options = {
  recording: null,
  figures: [],
  pictures: [{ png: new Uint8Array(), file: "convergence.png", title: "membership known over time" }],
  command: "npx gossipsim run scenarios/made-up.yaml --seed 1",
};

const summaryOf = (report: Report, changes = {}) => renderSummary(runPage(report, { ...options, ...changes }));

const made = makeMeasurements();
const summaryWithBytes = (changes: object) =>
  summaryOf(buildReport(makeScenario(), [runWith({ ...made, bytes: { ...made.bytes, ...changes } })]));

describe("summary.md", () => {
  it.each(Object.keys(madeReports))("reads well: %s", async (name) => {
    const text = summaryOf(madeReport(name));
    expect(text).not.toMatch(/NaN|undefined|null|Infinity/);
    // The others are the same page with other numbers.
    if (name === "expectations") await expect(text).toMatchFileSnapshot(`snapshots/summary-${name}.md`);
  });

  it("has tables whose rows add up to the stated total", () => {
    const tables = summaryOf(madeReport("regions"))
      .split("\n\n")
      .filter((block) => block.includes("**sum**"));
    expect(tables).toHaveLength(4);
    for (const table of tables) {
      const [head, , ...rows] = table.split("\n").map((line) => line.split("|").map((cell) => cell.trim()));
      const column = head!.indexOf("bytes");
      const bytes = rows.map((row) => Number(row[column]!.replaceAll(",", "")));
      const sum = bytes.pop();
      expect(bytes.reduce((a, b) => a + b, 0)).toBe(sum);
    }
  });

  it("shows the rest that a table leaves out", () => {
    const line = summaryWithBytes({ byComponent: { ...made.bytes.byComponent, stamps: 0 } })
      .split("\n")
      .find((candidate) => candidate.startsWith("| not accounted for"))!;
    expect(line.split("|")[2]!.trim()).toBe(made.bytes.byComponent.stamps.toLocaleString("en-US"));
  });

  it("escapes bars in keys", () => {
    const infosByKey = [{ key: "a|b", infos: 1, bytes: made.bytes.byComponent.infos }];
    expect(summaryWithBytes({ infosByKey })).toMatch(/\| `a\\\|b` +\| +1 \|/);
  });

  it("has the command that repeats the run", () => {
    const command = "npx gossipsim run 'my file.yaml' --seed 1 --set duration=5s";
    const text = summaryOf(madeReport("ten-nodes"), { pictures: [], command });
    expect(text).toContain(`\`\`\`sh\n${command}\n\`\`\``);
    expect(text).not.toContain("![");
  });
});
