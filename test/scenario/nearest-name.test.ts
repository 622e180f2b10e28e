import { expect, test } from "vitest";
import { metricByName } from "../../src/scenario/metrics/catalog.ts";
import { plainLabels } from "../../src/scenario/metrics/row-labels.ts";
import { nearestName } from "../../src/scenario/nearest-name.ts";
import { scenarioOutline } from "../../src/scenario/outline.ts";

const wordsOf = (name: string) =>
  name
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter(Boolean);

function keysOf({ kind }, seen = new Set()): string[] {
  if (seen.has(kind)) return [];
  seen.add(kind);
  const inner = kind.fields?.values() ?? kind.forms?.values() ?? [kind.item ?? kind.value].filter(Boolean);
  return [...(kind.fields?.keys() ?? []), ...[...inner].flatMap((each) => keysOf(each, seen))];
}

// Only the words in which two names differ decide, so pairs of words stand for all names.
test("no word of a metric, label or key is taken for a slip of another word", { tags: "slow" }, () => {
  const names = [...metricByName.keys(), ...plainLabels.map(([, label]) => label), ...keysOf(scenarioOutline())];
  const own = [...new Set(names.flatMap(wordsOf))];
  const synonyms = "median avg average p95 total sum minimum maximum last notes detected sending killed reachable udp";
  const taken = [...own, ...synonyms.split(" ")].flatMap((written) =>
    own
      .filter((word) => !word.startsWith(written) && !written.startsWith(word) && nearestName(written, [word]))
      .map((word) => `${written} ${word}`),
  );
  expect(own.length).toBeGreaterThan(400);
  // Apart from endings, these remain. Each is one letter off, as any typo is.
  expect(taken.sort()).toEqual([
    "last least",
    "received receiver",
    "receiver received",
    "replay reply",
    "reply replay",
    "writer writes",
    "writes writer",
  ]);
});

test.each([
  ["ndoes", "nodes"],
  ["ondes", "nodes"],
  ["nods", "nodes"],
  ["crashed", "crash"],
  ["workloud", "workload"],
  ["disemenation.t99", "dissemination.t99"],
])("%s is a slip", (written, meant) => expect(nearestName(written, [meant])).toBe(meant));
