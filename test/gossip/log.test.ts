import { expect, test } from "vitest";
import { ChangeLog, type LogReader } from "../../src/gossip/log.ts";
import fc from "../property.ts";

/** Long enough for the log to drop items, grow and shrink. */
const steps = fc.array(
  fc.oneof(
    {
      weight: 3,
      arbitrary: fc.record({ do: fc.constant("append" as const), count: fc.integer({ min: 1, max: 150 }) }),
    },
    { weight: 1, arbitrary: fc.record({ do: fc.constant("enter" as const), count: fc.constant(0) }) },
    { weight: 3, arbitrary: fc.record({ do: fc.constant("read" as const), count: fc.constant(0) }) },
    { weight: 1, arbitrary: fc.record({ do: fc.constant("close" as const), count: fc.constant(0) }) },
  ),
  { maxLength: 40 },
);

test("each reader gets what was appended since it last read, whatever the others do (S6, S8)", () => {
  fc.assert(
    fc.property(steps, fc.infiniteStream(fc.nat()), (steps, choices) => {
      const log = new ChangeLog<number>();
      const all: number[] = [];
      let readers: { reader: LogReader; at: number }[] = [];
      for (const step of steps) {
        if (step.do === "append") for (let i = 0; i < step.count; i++) log.append(all.push(all.length) - 1);
        if (step.do === "enter") readers.push({ reader: log.open(), at: all.length });
        const one = readers[choices.next().value! % readers.length];
        if (one !== undefined && step.do === "close") {
          log.close(one.reader);
          readers = readers.filter((other) => other !== one);
        } else if (one !== undefined && step.do === "read") {
          const length = log.catchUp(one.reader);
          expect(Array.from({ length }, (_, at) => log.recent(length - at))).toEqual(all.slice(one.at));
          one.at = all.length;
        }
      }
    }),
  );
});

test("a closed reader cannot read", () => {
  const log = new ChangeLog<number>();
  const [first, second] = [log.open(), log.open()];
  log.close(first);
  for (let item = 0; item < 100; item++) {
    log.append(item);
    log.catchUp(second);
  }
  expect(() => log.catchUp(first)).toThrow("after it was closed");
});
