/**
 * The items that are not dominated: no other one is at least as good in both costs and better in one. Equal items are
 * all on the front or all off it; items without a cost are never on it. Sorted by the first cost.
 */
export function paretoFront<T>(items: readonly T[], costsOf: (item: T) => Costs): T[] {
  const candidates = items
    .map((item) => ({ item, costs: costsOf(item) }))
    .filter((candidate): candidate is Candidate<T> => candidate.costs.every((cost) => cost !== null))
    .sort(({ costs: [a, b] }, { costs: [c, d] }) => a - c || b - d);
  // In this order, an item can only be dominated by earlier ones: by the one with the lowest second cost so far.
  const front: Candidate<T>[] = [];
  for (const candidate of candidates) {
    const last = front.at(-1);
    if (last === undefined || candidate.costs[1] < last.costs[1] || isEqual(candidate, last)) front.push(candidate);
  }
  return front.map(({ item }) => item);
}

type Costs = readonly [number | null, number | null];

interface Candidate<T> {
  readonly item: T;
  readonly costs: readonly [number, number];
}

function isEqual({ costs: [a, b] }: Candidate<unknown>, { costs: [c, d] }: Candidate<unknown>): boolean {
  return a === c && b === d;
}
