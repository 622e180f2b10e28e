/** The items with a seed on both sides, in the order of `after`. */
export function pairBySeed<Item extends { readonly seed: number }>(
  before: readonly Item[],
  after: readonly Item[],
): (readonly [before: Item, after: Item])[] {
  const bySeed = new Map(before.map((item) => [item.seed, item]));
  return after.flatMap((item) => {
    const other = bySeed.get(item.seed);
    return other === undefined ? [] : [[other, item] as const];
  });
}
