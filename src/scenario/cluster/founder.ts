/**
 * The node that makes a new cluster: the first that all other members find through their join lists, over others too.
 * Wherever else it was made, some would look for it in vain; where there is no such node, it is the first. `lists` are
 * by node id - 1.
 */
export function founderOf(members: readonly number[], lists: readonly (readonly number[])[]): number {
  const [first = 0] = members;
  const inside = new Set(members);
  const known = (id: number) => (lists[id - 1] ?? []).filter((other) => inside.has(other));
  const askers = new Map<number, number[]>(members.map((id) => [id, []]));
  for (const id of members) for (const other of known(id)) askers.get(other)?.push(id);
  const askersOf = (id: number) => askers.get(id) ?? [];

  // If all find some node, they find the one at which the last of these walks begins: nobody before it found it.
  const seen = new Set<number>();
  let last = first;
  for (const id of members) {
    if (seen.has(id)) continue;
    last = id;
    walk(id, askersOf, seen);
  }
  if (walk(last, askersOf).size < members.length) return first;
  return [...walk(last, known)].reduce((a, b) => Math.min(a, b));
}

/** The members that do not find the founder, and so join only if somebody dials them. */
export function strandedMembers(members: readonly number[], lists: readonly (readonly number[])[]): number[] {
  const founder = founderOf(members, lists);
  return members.filter((id) => !walk(id, (other) => lists[other - 1] ?? []).has(founder));
}

/** All that can be reached from a node, itself included. */
function walk(from: number, next: (id: number) => readonly number[], seen = new Set<number>()): Set<number> {
  const waiting = [from];
  for (let id = waiting.pop(); id !== undefined; id = waiting.pop()) {
    if (seen.has(id)) continue;
    seen.add(id);
    waiting.push(...next(id));
  }
  return seen;
}
