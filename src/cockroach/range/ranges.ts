import { backgrounds } from "../../gossip/releases/versions.ts";
import { assertDefined } from "../../kernel/assert.ts";
import { hasSeveralSites } from "../../scenario/cluster/settings.ts";
import { hasFirstRange } from "../../scenario/cockroach/range-layout.ts";
import { baseRelease, cockroachSettings } from "../../scenario/cockroach/settings.ts";
import { isCut } from "../../scenario/faults/kinds.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { FirstRange, type RangeNodes } from "./first-range.ts";
import { nowhere, positionsOf } from "./placement.ts";

/** The first range of each cluster, by the keys of `founders`; none where the workload has its own sentinel. */
export function firstRanges(
  scenario: Scenario,
  founders: ReadonlyMap<number, number>,
  nodes: RangeNodes,
): ReadonlyMap<number, FirstRange> {
  if (!hasFirstRange(scenario)) return new Map();
  const { nodes: places, initialReplicas = [] } = scenario.cluster;
  const placeOf = (node: number) => assertDefined(places[node - 1]);
  const positions = positionsOf(scenario);
  const background = scenario.workload.find((item) => "use" in item);
  const { rangeReplicas } = background ?? backgrounds[baseRelease(cockroachSettings(scenario).preset)];
  const rangeOf = (cluster: number, founder: number) => {
    const ranked = new Set([...initialReplicas, founder, ...places.map((_, index) => index + 1)]);
    const members = [...ranked].filter((id) => placeOf(id).cluster === cluster);
    const isOneSite = !hasSeveralSites(members.map(placeOf));
    const isSpread = !isOneSite || scenario.faults.some(isCut);
    const earliest = members.filter((id) => placeOf(id).startDelay <= placeOf(founder).startDelay);
    return new FirstRange(nodes, {
      members,
      initial: isOneSite ? members : earliest,
      wantedReplicas: rangeReplicas,
      positionOf: (node) => (isSpread ? assertDefined(positions[node - 1]) : nowhere),
      isOneSite,
      anyNodeInherits: background === undefined,
    });
  };
  return new Map([...founders].map(([cluster, founder]) => [cluster, rangeOf(cluster, founder)]));
}
