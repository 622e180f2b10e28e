/**
 * The items that are not dominated: no other one is at least as good in both costs and better in one. Equal items are
 * all on the front or all off it; items without a cost are never on it. Sorted by the first cost.
 */
export function paretoFront<T>(items: readonly T[], costsOf: (item: T) => Costs): T[] {
  const candidates = items.flatMap((item) => {
    const [first, second] = costsOf(item);
    return first === null || second === null ? [] : { item, first, second };
  });
  candidates.sort((a, b) => a.first - b.first || a.second - b.second);
  // In this order, an item can only be dominated by earlier ones: by the one with the lowest second cost so far.
  const front: typeof candidates = [];
  for (const candidate of candidates) {
    const last = front.at(-1);
    const isEqual = candidate.first === last?.first && candidate.second === last.second;
    if (last === undefined || candidate.second < last.second || isEqual) front.push(candidate);
  }
  return front.map(({ item }) => item);
}

type Costs = readonly [number | null, number | null];
