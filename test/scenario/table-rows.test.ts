import { expect, test } from "vitest";
import { parseLatencyTable } from "../../src/scenario/sites/latency-table.ts";
import { failAt, readRows } from "../../src/scenario/table/rows.ts";

const rowsOf = (file: string, text: string) => [...readRows({ file, text }, ",", true)];

/** Each with its column behind it. */
const fields = (line: string) => rowsOf("m.csv", line)[0]!.fields.map(({ text, column }) => `${text}@${column}`);

test.each([
  ["a,b", ["a@1", "b@3"]],
  [" a , b ", ["a@2", "b@6"]],
  ["a,,", ["a@1", "@3", "@4"]],
  ["a, ,b", ["a@1", "@4", "b@5"]],
  ['"a,b",c', ["a,b@1", "c@7"]],
  ['a, "b ""c""" ,d', ["a@1", 'b "c"@4', "d@15"]],
  ['"",x', ["@1", "x@4"]],
  ['" a "', [" a @1"]],
  ['a"b,"c"', ['a"b@1', "c@5"]],
])("%s", (line, expected) => {
  expect(fields(line)).toEqual(expected);
});

test("accepts comments at the top, empty lines, and all kinds of line ends", () => {
  const rows = rowsOf("m.csv", "# from\n#there\r\na,b\r\n\n  \n#c,d\re,f");
  expect(rows.map(({ line, fields }) => [line, ...fields.map(({ text }) => text)])).toEqual([
    [3, "a", "b"],
    [6, "#c", "d"],
    [7, "e", "f"],
  ]);
  expect(rowsOf("m.csv", "# nothing\n")).toEqual([]);
});

test.each([
  ['a,"b', "m.csv:1:3: expected a closing quotation mark"],
  ['a,"b""', "m.csv:1:3: expected a closing quotation mark"],
  ['a,"b" c,d', "m.csv:1:6: expected a comma after the closing quotation mark"],
  ['"a"b"', "m.csv:1:4: expected a comma after the closing quotation mark"],
])("%s is refused", (line, message) => {
  expect(() => rowsOf("m.csv", line)).toThrow(message);
});

test("reports a mistake at its field, or at the last field if it is missing", () => {
  const [row] = rowsOf("m.csv", "\na, b\n");
  expect(() => failAt(row!, 1, "wrong")).toThrow("m.csv:2:4: wrong");
  expect(() => failAt(row!, 5, "wrong")).toThrow("m.csv:2:4: wrong");
});

const matrix = "| | a | b |\n|---|---|---|\n| a | 0 | 90 |\n| b | 90 | 0 |\n";
const sitesOf = (text: string) => parseLatencyTable("t.md", text, { within: 100_000 });

test.each(["*Measured in March 2026.*", "All values in ms.", "> Note: 3 runs, 10 s each", 'Source: "ping | awk"'])(
  "text around a Markdown table is no part of it: %s",
  (note) => {
    const { names, latency } = sitesOf(matrix);
    for (const text of [`${matrix}\n${note}\n`, `${note}\n\n${matrix}`.replaceAll("\n", "\r\n")]) {
      expect(sitesOf(text)).toMatchObject({ names, latency });
      expect([...readRows({ file: "t.md", text }, "|", true)]).toHaveLength(3);
    }
  },
);

test("a note below a Markdown table may state its unit", () => {
  expect(sitesOf(`${matrix}All values in s.`).latency).toEqual(sitesOf(matrix.replaceAll("90", "90000")).latency);
});

test.each(["[b](https://example.com)", "**[b](https://example.com/b_(city))**", "[`b`][1]"])("%s is b", (link) => {
  expect(sitesOf(`| from | to | rtt |\n|-|-|-|\n| a | ${link} | 9 |\n| b | a | 9 |`).names).toEqual(["a", "b"]);
});
