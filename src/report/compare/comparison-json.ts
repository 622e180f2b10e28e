import { assertDefined } from "../../kernel/assert.ts";
import { attribute } from "./attribution.ts";
import type { Change, Comparison } from "./comparison.ts";

/** All that is known of a comparison, for JSON; schema/check.schema.json describes the fields. */
export function comparisonFields(comparison: Comparison) {
  const { before, after, seeds, sameSettings, changes, unpaired, divergences, shortfall, verdict } = comparison;
  const runOf = ({ runs }: typeof before, seed: number) => {
    const { fingerprint, course } = assertDefined(runs.find((run) => run.seed === seed));
    return { fingerprint, events: course.events };
  };
  return {
    verdict,
    sameSettings,
    fingerprintsCompared: comparison.fingerprintsCompared,
    deliveredLess: shortfall,
    runs: seeds.map((seed) => ({ seed, before: runOf(before, seed), after: runOf(after, seed) })),
    changes: changes.map(change),
    unpaired,
    attribution: attribute(comparison).map(({ area, total, parts, keys }) => ({
      area,
      total: total?.metric.name ?? null,
      parts: parts.map(({ metric }) => metric.name),
      keys: keys.map(({ metric }) => metric.name),
    })),
    divergences: divergences.map(({ seed, divergence }) => ({
      seed,
      after: divergence?.after ?? null,
      by: divergence?.by ?? null,
    })),
  };
}

function change({ metric, pairs, before, after, difference, interval, relative, ...judged }: Change) {
  return {
    metric: metric.name,
    label: metric.label,
    unit: metric.unit,
    before,
    after,
    difference: finite(difference),
    interval: interval?.every(Number.isFinite) ? interval : null,
    relative: finite(relative),
    direction: judged.direction,
    tolerated: judged.isTolerated,
    censored: judged.censored,
    seeds: pairs,
  };
}

/** A difference to what is infinite is none. */
function finite(value: number | null): number | null {
  return value !== null && Number.isFinite(value) ? value : null;
}
