import { expect, test } from "vitest";
import { summarize, summarizeTally } from "../../../src/measure/stats/statistics.ts";
import fc from "../../property.ts";

test("a tally has the summary of its sample", async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(12), { maxLength: 300, size: "max" }), (sample) => {
      const tally = new Map(
        sample.map((value) => [value, { count: sample.filter((other) => other === value).length }]),
      );
      expect(summarizeTally(tally)).toEqual(summarize(sample));
    }),
  );
});
