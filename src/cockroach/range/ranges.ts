import { backgrounds } from "../../gossip/releases/versions.ts";
import { assertDefined } from "../../kernel/assert.ts";
import { hasFirstRange, isCut, spansSites } from "../../scenario/cockroach/range-layout.ts";
import { baseRelease, cockroachSettings } from "../../scenario/cockroach/settings.ts";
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
  const places = scenario.cluster.nodes;
  const placeOf = (node: number) => assertDefined(places[node - 1]);
  const positions = positionsOf(scenario);
  const background = scenario.workload.find((item) => "use" in item);
  const { rangeReplicas } = background ?? backgrounds[baseRelease(cockroachSettings(scenario).preset)];
  const rangeOf = (cluster: number, founder: number) => {
    const ids = places.flatMap((place, index) => (place.cluster === cluster ? index + 1 : []));
    const members = [founder, ...ids.filter((id) => id !== founder)];
    const isOneSite = !spansSites(members.map(placeOf));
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
