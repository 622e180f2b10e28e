import { expect, test, vi } from "vitest";
import { withSettings } from "../../../src/report/charts/settings.ts";

const pictures = ["time", "bytes"].map((file) => ({ file, title: file, heading: file, notes: [], panels: [] }));

test.each([
  [{ title: "Growth" }, ["Growth", "bytes"]],
  [{ title: "" }, ["", ""]],
  [{ title: "", titles: { bytes: "Cost" } }, ["", "Cost"]],
])("charts: %j gives the headings %j", (settings, headings) => {
  expect(withSettings(pictures, settings, expect.unreachable).map(({ heading }) => heading)).toEqual(headings);
});

test("a title for an unknown chart gets a warning with the names", () => {
  const warn = vi.fn();
  withSettings(pictures, { titles: { byte: "Cost" } }, warn);
  expect(warn).toHaveBeenCalledWith(expect.stringMatching(/"byte".*time, bytes/));
});
