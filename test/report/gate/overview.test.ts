import { describe, expect, test } from "vitest";
import { checkScorecard } from "../../../src/report/check/check-scorecard.ts";
import { checkedMarkdown } from "../../../src/report/check/markdown.ts";
import { formatBandwidth, formatStates, overviewOf, worstFirst } from "../../../src/report/check/overview.ts";
import { alike, bytes, checkedWith, checks, exact, gated, gateOn, payload, seeds, time } from "./support.ts";

const rowOf = (checked, recording = "none") => overviewOf([checked], recording)[0];
/** One seed, in which each metric was 100. */
const changed = (values, fields = {}) => {
  const before = Object.fromEntries(Object.keys(values).map((name) => [name, [100]]));
  return checkedWith(exact(before, alike(1, values)), fields);
};

test("outcomes rank from a failed run down to a pass, and are counted in that order", () => {
  const all = ["same", "undecided", "worse", "same", "violated", "failed"].map((name) => checks[name]);
  expect(formatStates(overviewOf(all, "none"))).toBe("2 failed, 1 violated, 1 undecided, 2 ok");
});

test("the size of a regression ranks before that of an improvement beside it", () => {
  const all = [
    changed({ "bytes.total": 10 }, { name: "better" }),
    changed({ [bytes]: 110, [time]: 80 }, { name: "10 % worse, and a little better" }),
    changed({ "bytes.total": 110, [time]: 10 }, { name: "10 % worse" }),
    changed({ "bytes.total": 120 }, { name: "20 % worse" }),
  ];
  expect(worstFirst(all).map(({ name }) => name)).toEqual(all.map(({ name }) => name).reverse());
});

test("a cell has both values, and a direction unless the change is tolerated or a run failed", () => {
  const worse = changed({ [bytes]: 101 });
  const cells = [worse, checks.within, { ...worse, failed: checks.failed.failed }].map((one) => rowOf(one).cells[2]);
  expect(cells).toMatchObject([
    { before: { value: 100 }, after: { value: 101 }, change: "+1 %", direction: "worse" },
    { change: "+1 %", direction: "neither" },
    { before: null, after: null, change: "" },
  ]);
});

test.each([
  [{ "membership.time": [null, null], "membership.share": [0.5, null] }, true],
  [{ "membership.time": [null], "membership.share": [null] }, false],
  [{ "bytes.total": [1] }, false],
])("with %j, start-up has a row: %s", (columns, hasRow) =>
  expect(checkScorecard(exact(columns, columns)).rows.some(({ label }) => label === "start-up")).toBe(hasRow),
);

test.each([
  [{ [bytes]: 120 }, /^$/],
  [{ [bytes]: 80 }, /^$/],
  [{ "bytes.total": 80 }, /^different: payload -20 %$/],
  [{ "bytes.total": 120, [time]: 50 }, /^different: payload \+20 %/],
])("the note on %j says only what the cells hide", (values, note) => expect(rowOf(changed(values)).note).toMatch(note));

test.each([
  [120, 0.5, /^worse[^;]*\+20 %[^;]*; [^;]*50 %[^;]*$/],
  [101, 0.5, /^[^;]*50 %[^;]*$/],
  [120, 1, /^$/],
])("at %i bytes of 100, an unchanged membership of %d is not given as the cause", (size, share, note) => {
  const columns = (total) => ({ [bytes]: seeds(20, total), "membership.share": seeds(20, share) });
  expect(rowOf(checkedWith(gated(columns(100), columns(size), gateOn(bytes)))).note).toMatch(note);
});

test("redefined metrics are noted only until the baseline is recorded again", () => {
  const isNoted = (mode) => rowOf(checks.redefined, mode).note.includes("redefined");
  expect(["none", "withheld", "done"].map(isNoted)).toEqual([true, true, false]);
});

test("the bandwidth is that on the wire, and needs a baseline", () => {
  const both = [140, 160].map((size) => changed({ "bytes.total": size, [bytes]: 125 }));
  expect(formatBandwidth(both)).toBe("200 B → 250 B on the wire (+25 %); up in 2 of 2 scenarios");
  expect(formatBandwidth(seeds(2, checks.unrecorded))).toBeNull();
});

describe("a comment", () => {
  test.each([
    [0, 0, 10],
    [1, 1, 8],
    [5, 3, 4],
  ])("on %i failures of 12 unfolds %i, shows %i rows, and folds the rest", (failures, unfolded, rows) => {
    const all = seeds(12, checks.tolerated, ...seeds(failures, checkedWith(payload(120))));
    const [top, rest] = checkedMarkdown(all, "none").split("<details>");
    expect(top.match(/^❌/gm) ?? []).toHaveLength(unfolded);
    expect([top, rest].map((part) => part.match(/^\|.*`a`/gm).length)).toEqual([rows, 12 - rows]);
    expect(rest).toContain(`${12 - rows} more scenarios`);
  });

  test("on passes has only its title and the total above one folded table", () => {
    const [top, ...folded] = checkedMarkdown(seeds(2, checks.same), "none").split("<details>");
    expect(top).toMatch(/gossipsim check: 2 ok\n\n(?:..Bandwidth.*\n\n)?$/);
    expect(folded).toEqual([expect.stringContaining("<summary>2 scenarios: 2 ok")]);
  });

  test("has the judged metrics and the advice of a gate that passes, in its details", () => {
    const [, ...folded] = checkedMarkdown(seeds(2, checks.better), "none").split("<details>");
    expect(folded).toEqual([expect.stringMatching(/wire bytes.*100.B.*80.B[\s\S]*RECORD/)]);
  });

  test("says when nothing was recorded", () => {
    const says = (mode) => checkedMarkdown([checks.failed], mode).includes("nothing was recorded");
    expect(["none", "done", "withheld"].filter(says)).toEqual(["withheld"]);
  });
});
