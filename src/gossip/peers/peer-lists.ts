/** Most nodes have far fewer connections, for which an index is slower than a search. The hub of a star has thousands. */
export const manyPeers = 32;

/** Copies a short list, which leaves it no spare capacity, and extends a long one in place. */
export function appended<Item>(list: Item[], item: Item): Item[] {
  if (list.length < manyPeers) return list.concat([item]);
  list.push(item);
  return list;
}
