/** Pairs the items whose seed is on both sides, in the order of `after`. */
export function pairBySeed<Item extends { readonly seed: number }>(
  before: readonly Item[],
  after: readonly Item[],
): (readonly [before: Item, after: Item])[] {
  const pairs: [before: Item, after: Item][] = [];
  let bySeed: Map<number, Item> | undefined;
  after.forEach((item, index) => {
    // A check pairs its runs hundreds of times, and both sides usually list the same seeds.
    let other = before[index];
    if (other?.seed !== item.seed) {
      bySeed ??= new Map(before.map((one) => [one.seed, one]));
      other = bySeed.get(item.seed);
    }
    if (other !== undefined) pairs.push([other, item]);
  });
  return pairs;
}
