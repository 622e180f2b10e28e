import { expect, test } from "vitest";
import { TimedBytes } from "../../src/network/tcp/timed-bytes.ts";
import fc from "../property.ts";

test("rings that grow side by side are each first in, first out", async () => {
  const step = fc.record({ which: fc.nat(2), pushes: fc.nat(9), shifts: fc.nat(7) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: "max" }), (steps) => {
      const all = [0, 1, 2].map(() => ({ ring: new TimedBytes(), model: [] as number[] }));
      let time = 2 ** 40;
      for (const { which, pushes, shifts } of steps) {
        const { ring, model } = all[which]!;
        for (let left = pushes; left > 0; left--) {
          model.push(++time);
          ring.push(time, time % 1000);
        }
        const due = model.splice(0, shifts);
        expect(due.map(() => [ring.nextTime, ring.shift()])).toEqual(due.map((time) => [time, time % 1000]));
        expect([ring.isEmpty, ring.nextTime]).toEqual([model.length === 0, model[0] ?? Number.POSITIVE_INFINITY]);
      }
    }),
  );
});
