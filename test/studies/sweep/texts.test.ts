import { describe, expect, it } from "vitest";
import { renderSummary } from "../../../src/report/html/page.ts";
import { writeJson } from "../../../src/report/json.ts";
import { csvLines } from "../../../src/report/tables/table.ts";
import { analyseSweep } from "../../../src/studies/sweep/report/analysis.ts";
import { sweepJson } from "../../../src/studies/sweep/report/json.ts";
import { runsTable } from "../../../src/studies/sweep/report/runs-table.ts";
import { sweepPage } from "../../../src/studies/sweep/report/sweep-page.ts";
import { sweepTerminal } from "../../../src/studies/sweep/report/terminal.ts";
import { formatPoint } from "../../../src/studies/sweep/report/words.ts";
import { madeSweeps } from "./made-sweeps.ts";
import { names, numbers } from "./support.ts";

const cases = Object.entries(madeSweeps).map(([name, make]) => ({ name, make }));
const options = {
  setLine: (settings: readonly string[]) => settings.join(" "),
  pageOf: () => null,
  pictures: [{ png: new Uint8Array(), file: "bytes.total.png", title: "bytes.total against cluster.nodes" }],
  command: "npx gossipsim sweep scenarios/made-up.yaml",
  commandOf: (point: number, seed: number) =>
    `npx gossipsim run scenarios/made-up.yaml --seed ${seed} --set point=${point}`,
};

it("has readable JSON", async () => {
  const whole = JSON.parse(sweepJson(analyseSweep(madeSweeps.incomplete!())));
  const isDrawn = (name: string) => whole.drawn.includes(name);
  // Twenty metrics read like two.
  whole.metrics = whole.metrics.filter(({ name }: { name: string }) => isDrawn(name));
  whole.points.length = 2;
  whole.scorecard.rows.length = 1;
  whole.differences.length = 2;
  for (const point of whole.points)
    point.metrics = Object.fromEntries(Object.entries(point.metrics).filter(([name]) => isDrawn(name)));
  await expect(writeJson(whole)).toMatchFileSnapshot("snapshots/json-incomplete.txt");
});

describe.each(cases)("$name", ({ name, make }) => {
  it("is readable on the terminal", async () => {
    const text = sweepTerminal(analyseSweep(make()), 100, options.setLine);
    expect(text).not.toMatch(/NaN|undefined|null|Infinity/);
    const lines = text.split("\n");
    expect(lines.filter((line) => line.length > 100)).toEqual([]);
    expect(lines.length).toBeLessThanOrEqual(41);
    await expect(text).toMatchFileSnapshot(`snapshots/terminal-${name}.txt`);
  });

  it("is readable as a page", async () => {
    const text = renderSummary(sweepPage(analyseSweep(make()), options));
    expect(text).not.toMatch(/NaN|undefined|null|Infinity/);
    // The others are the same page with other numbers.
    if (name === "incomplete") await expect(text).toMatchFileSnapshot(`snapshots/summary-${name}.md`);
  });

  it("has byte-identical JSON each time", { tags: "slow" }, () => {
    const text = sweepJson(analyseSweep(make()));
    expect(sweepJson(analyseSweep(make()))).toBe(text);
    expect(JSON.parse(text).format).toBe("gossipsim-sweep/7");
  });

  it("has a row for each finished run, with as many cells as the header", () => {
    const sweep = make();
    const rows = [...csvLines(runsTable(sweep))].map(readCsvLine);
    expect(new Set(rows.map((row) => row.length)).size).toBe(1);
    expect(new Set(rows[0]).size).toBe(rows[0]!.length);
    const finished = sweep.points.reduce((sum, _, point) => sum + sweep.runsOf(point).length, 0);
    expect(rows).toHaveLength(1 + finished);
  });
});

/** RFC 4180, by a reader of its own. */
function readCsvLine(line: string): string[] {
  expect(line.endsWith("\n")).toBe(true);
  const cells = [...line.slice(0, -1).matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^",]*))/g)];
  return cells.map(([, quoted, bare]) => (quoted === undefined ? bare! : quoted.replaceAll('""', '"')));
}

const nodes = numbers("cluster.nodes", [27]);
const stamps = names("stamps", ["full", "delta"]);
const delay = numbers("delay", [0, 5]);

it("names a point by the axes that distinguish it", () => {
  expect(formatPoint({ axes: [nodes, stamps, delay] }, [0, 1, 0])).toBe("stamps delta · delay 0");
  expect(formatPoint({ axes: [nodes, stamps, delay] }, [0, 1, null])).toBe("stamps delta");
  expect(formatPoint({ axes: [nodes, stamps] }, [0, null])).toBe("");
});

it("names a single point by all axes", () => {
  expect(formatPoint({ axes: [nodes, names("stamps", ["full"])] }, [0, 0])).toBe("cluster.nodes 27 · stamps full");
});
