import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { legendOf } from "../../../src/report/charts/legend.ts";
import { figuresJson, readStoredFigures } from "../../../src/runner/files/stored-figures.ts";
import { folderWith } from "../../cli/support.ts";
import { drawn } from "./support.ts";

// Written by 0.8.0 for `--vary network.loss=0%,5%`. Its settings call the sides "loss 5%" and "0 % packet loss".
const sample = readFileSync(new URL("samples/figures-4.txt", import.meta.url), "utf8");
const read = (text: string) => readStoredFigures(folderWith({ "figures.json": text }), "x");

test("stored settings that call a series by an alias still style it", () => {
  const { pictures, settings } = read(sample);
  const { files, warnings } = drawn(pictures, settings);
  expect(warnings).toEqual([]);
  expect(legendOf(files[0])).toMatchObject([{ label: "0 %", look: { colour: "#123456" } }, { label: "lossy" }]);
  expect(files.map(({ panels }) => panels.length)).toEqual([1, 2, 3]);
});

test("converted figures are of the present format, and need no second conversion", () => {
  const stored = read(sample);
  const text = figuresJson(stored);
  expect(text).toMatch(/^\{"format":"gossipsim-figures\/5"/);
  expect(text).not.toContain('"aliases"');
  expect(read(text)).toEqual(stored);
});

test("a stored panel keeps the name of its file, which came from an alias", () => {
  const { pictures, ...rest } = JSON.parse(sample);
  const { name: _, ...panel } = pictures[0].panels[0];
  const panels = ["nodes 2", "nodes 3"].map((title) => ({ ...panel, title }));
  const aliases = panels.map(({ title }) => [title, `number of ${title}`]);
  const stored = read(JSON.stringify({ ...rest, pictures: [{ ...pictures[0], file: "f", panels, aliases }] }));
  expect(stored.pictures[0].panels.map(({ name }) => name)).toEqual(["f.number-of-nodes-2", "f.number-of-nodes-3"]);
});

test("in a scenario, a name that no series has is only a warning", () => {
  const { files, warnings } = drawn(read(sample).pictures, { labels: { "loss 5%": "lossy" } });
  expect(files).not.toEqual([]);
  expect(warnings).toEqual([expect.stringContaining('no series is named "loss 5%"')]);
});
