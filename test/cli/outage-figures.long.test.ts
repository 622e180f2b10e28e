import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Picture } from "../../src/report/charts/picture.ts";
import { withSettings } from "../../src/report/charts/settings.ts";
import { runPictures } from "../../src/report/run/charts/charts.ts";
import { runScorecard } from "../../src/report/run/summary/run-scorecard.ts";
import { shownRows } from "../../src/report/scorecard/layout.ts";
import type { Scorecard } from "../../src/report/scorecard/scorecard.ts";
import { folderWith, gossipsim } from "./support.ts";

const crash = "[{ crash: 1, at: 20 s, restart: 5 s }]";

const scenario = (more: string) => `version: 2
name: s
duration: 50 s
cluster: { nodes: 12, overlay: star }
network: { latency: 5 ms }
workload: [{ key: "event:{seq}", from: 12, every: 1 s, size: 64 B }]
faults: ${crash}
${more}`;

const overlays = "seeds: 2\nsweep:\n  cluster.overlay: [star, ring]\n";

async function written(command: "run" | "compare" | "sweep", more = "") {
  const cwd = folderWith({ "s.yaml": scenario(more) });
  const { code, out, err } = await gossipsim(cwd, [command, "s.yaml", "--no-html"]);
  expect(code, err).toBe(0);
  const folder = join(cwd, "reports", { run: "s", compare: "s-compared", sweep: "s-sweep" }[command]);
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  const json = (file: string) => JSON.parse(read(`${file}.json`));
  const pictures: Picture[] = command === "run" ? runPictures(json("report")) : json("figures").pictures;
  const card: Scorecard =
    command === "run" ? runScorecard(json("report")) : json(command === "sweep" ? "sweep" : "comparison").scorecard;
  return { out, pictures, card, summary: read("summary.md"), ...withSettings(pictures) };
}

test.for([
  ["run", "", "convergence"],
  ["compare", overlays, "updates"],
  ["sweep", overlays, "updates"],
] as const)("the first figure of %s shows the star stop for six seconds", async ([command, more, file]) => {
  const { out, summary, files, page } = await written(command, more);
  expect(/!\[.*?\]\((.*?)\)/.exec(summary)?.[1]).toBe(`${file}.png`);
  if (command !== "run") expect(out).toMatch(/chart:? +\S+\/updates\.png/);
  for (const [{ panels }] of [files, page]) {
    const { curves, bands, labels } = panels[0];
    const slow = curves[0].points.filter(({ y }) => y > 1e9).map(({ x }) => x / 1e9);
    // The hub is down for five seconds, and its peers dial again within the next two.
    expect([slow[0], slow.length >= 5, slow.at(-1) < 27]).toEqual([20, true, true]);
    expect(labels.map(({ text }) => text)).toEqual([expect.stringMatching(/^6\.\d\d s$/)]);
    expect(bands).toContainEqual(expect.objectContaining({ from: 20e9, to: 25e9 }));
    expect(curves).toHaveLength(command === "run" ? 1 : 2);
  }
});

test.for(["compare", "sweep"] as const)(
  "%s has a panel for each fault, and a line for each topology",
  async (command) => {
    const faults = `[[], ${crash}, [{ pause: 1, at: 30 s, for: 2 s }]]`;
    const { files } = await written(
      command,
      `${overlays}  together: [{ labels: [calm, lost, slow], faults: ${faults} }]`,
    );
    expect(
      files[0].panels.map(({ title, curves, bands }) => [title, curves.map(({ label }) => label), bands.at(-1).from]),
    ).toEqual([
      ["lost", ["star", "ring"], 20e9],
      ["slow", ["star", "ring"], 30e9],
    ]);
    // The points without a fault are not marked as lacking its metrics.
    expect(files.flatMap(({ panels }) => panels.flatMap(({ marks = [] }) => marks))).toEqual([]);
  },
);

test.for([
  ["run", ""],
  ["compare", overlays],
  ["sweep", overlays],
] as const)("a figure of %s that is named like a row has the row's value", async ([command, more]) => {
  const { pictures, card } = await written(command, more);
  const rows = shownRows(card);
  const panels = pictures.flatMap(({ panels }) => panels);
  const texts = [
    ...pictures.flatMap(({ notes }) => notes.flatMap((note) => note.split(" · "))),
    ...panels.flatMap(({ marks = [] }) => marks.map(({ label }) => label.replace(/ \([a-z ]+\)$/, ""))),
  ];
  const compared = new Set<string>();
  for (const { label, cells } of rows) {
    for (const text of texts.filter(
      (text) => text.startsWith(`${label} `) && /^\d/.test(text.slice(label.length + 1)),
    )) {
      expect(text).toBe(`${label} ${cells[0].text}`);
      compared.add(label);
    }
    for (const { y, curves } of panels) {
      const title = (y.ownTitle ?? y.title).replace(/^traffic, /, "");
      if (title !== label && title !== `${label} time`) continue;
      const points = curves.filter(({ isGuide }) => !isGuide).flatMap(({ points }) => points);
      expect(
        points.map(({ y }) => y),
        label,
      ).toEqual(cells.map(({ value }) => expect.closeTo(value, 3)));
      compared.add(label);
    }
  }
  const expected = { run: ["median update", "delivered"], compare: [], sweep: ["slowest update", "peak traffic"] };
  expect([...compared]).toEqual(expect.arrayContaining(expected[command]));
  expect([...texts, ...panels.map(({ y }) => y.ownTitle)].join()).toContain("bytes per update, whole run");
});
