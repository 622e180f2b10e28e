import { expect, test } from "vitest";
import { second } from "../../src/kernel/time.ts";
import { plannedFaults } from "../../src/report/planned-faults.ts";
import { formatSpan } from "../../src/report/subject.ts";
import { scenarioOf } from "../measure/support.ts";

const cut = (at: number, fields = {}) => ({ at: `${at} s`, partition: [[1], [2, 3]], ...fields });
const heal = (at: number, name = "all") => ({ at: `${at} s`, heal: name });

test.each([
  ["the first heal after it", [cut(1), heal(2), cut(3), heal(4), cut(5)], [2, 4, null]],
  ["a heal of its own name", [cut(1, { name: "x" }), cut(2, { name: "y" }), heal(3, "y"), heal(4, "x")], [4, 3]],
  ["its own end, if that is sooner", [cut(1, { for: "1 s" }), cut(1, { for: "5 s" }), heal(4)], [2, 4]],
])("a partition lasts until %s", (_, faults, ends) => {
  const planned = plannedFaults(scenarioOf({ duration: "9 s", cluster: { nodes: 3 }, faults }));
  expect(planned.map(({ to }) => to && to / second)).toEqual(ends);
});

test.each([
  [{ from: 2e9 }, undefined, "from 2 s to 9 s"],
  [{ from: 2e9 }, {}, "from 2 s to the end"],
  [{ from: 2e9, to: 5e9 }, {}, "from 2 s to 5 s"],
])("the window %j with the stop %j is measured %s", (measure, stop, words) => {
  expect(formatSpan({ measure, stop, duration: 9e9 })).toBe(words);
});
