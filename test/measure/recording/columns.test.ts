import { expect, test } from "vitest";
import { packColumns, unpackColumns } from "../../../src/measure/recording/columns.ts";
import { ids, plain } from "../rig.ts";

test("columns are zigzag varints, of the differences only where those are shorter", () => {
  // 300 is AC 02 in the documentation of protocol buffers, and the zigzag code of 150.
  const bytes = packColumns({}, { plain: [0, -1, 1, -2], delta: [150, 151, 150] });
  expect([...bytes.slice(-8)]).toEqual([0, 1, 2, 3, 0xac, 0x02, 2, 1]);
});

test("values on both sides of each power of two take seven bits a byte, and survive a round trip", () => {
  const overhead = packColumns({}, { a: [0] }).length - 1;
  for (const value of ids(51).flatMap((power) => [2 ** power - 1, 2 ** power, -(2 ** power)])) {
    const bytes = packColumns({}, { a: [value] });
    const bits = (value < 0 ? -2 * value - 1 : 2 * value).toString(2).length;
    expect([bytes.length - overhead, ...unpackColumns(bytes).columns.a]).toEqual([Math.ceil(bits / 7), value]);
  }
});

test.for([{}, { a: [1e9, 1e9 + 1, 1e9 - 70], none: [], b: [5, -5] }])(
  "a header of any text and %j survive a round trip",
  (given) => {
    const { header, columns } = unpackColumns(packColumns({ text: "é→😀" }, given));
    expect([header, plain(columns)]).toEqual([{ text: "é→😀" }, given]);
    expect(columns.a).toBe(columns.a);
  },
);

test("truncated bytes and impossible lengths are refused", () => {
  const bytes = packColumns({}, { a: ids(10) });
  const claiming = (length: number) =>
    Buffer.from(Buffer.from(bytes).toString("latin1").replace('"length":10', `"length":${length}`), "latin1");
  expect(() => unpackColumns(bytes.slice(0, 9))).toThrow("the header is longer");
  for (const damaged of [bytes.slice(0, -1), claiming(11), claiming(-1)])
    expect(() => unpackColumns(damaged)).toThrow("the column a is longer");
});
