export type WatchEdge = readonly [child: number, parent: number];

/**
 * Who watches whom. Each member's record names one neighbour as its parent, and either end of that link suspects the
 * other when it breaks. While these edges connect all members, any set of dead ones has a live neighbour to report it.
 */
export class WatchGraph {
  /** Counts the changes. */
  version = 0;
  /** As `MemberRecord.parent`, for every member. */
  readonly #parents = new Map<number, number | null>();

  /** False while some member is of a version that names no parent. */
  get isKnown(): boolean {
    return ![...this.#parents.values()].includes(null);
  }

  get isConnected(): boolean {
    return this.isConnectedWith([]);
  }

  /** The further edges may lead through former members. */
  isConnectedWith(edges: readonly WatchEdge[]): boolean {
    const members = [...this.#parents.keys()];
    const neighbours = this.#neighbours(edges);
    const reached = new Set(members.slice(0, 1));
    for (const id of reached) for (const next of neighbours.get(id) ?? []) reached.add(next);
    return this.isKnown && members.every((id) => reached.has(id));
  }

  edgesOf(id: number): WatchEdge[] {
    const edges: WatchEdge[] = [];
    for (const [child, parent] of this.#parents)
      if (parent && (child === id || parent === id)) edges.push([child, parent]);
    return edges;
  }

  /** 0 for none. */
  parentOf(id: number): number {
    return this.#parents.get(id) ?? 0;
  }

  set(id: number, parent: number | null): void {
    this.version++;
    this.#parents.set(id, parent);
  }

  /** Its children lose their edges too, since the next process with that id has no link to them. */
  delete(id: number): void {
    this.version++;
    this.#parents.delete(id);
    for (const [child, parent] of this.#parents) if (parent === id) this.#parents.set(child, 0);
  }

  hasEdge(a: number, b: number): boolean {
    return this.parentOf(a) === b || this.parentOf(b) === a;
  }

  hasPath(a: number, b: number): boolean {
    return this.hasEdge(a, b) || this.distancesFrom(a).has(b);
  }

  childCount(id: number): number {
    return [...this.#parents.values()].filter((parent) => parent === id).length;
  }

  /** The hops to each member that can be reached without passing those `excluded`. */
  distancesFrom(start: number, excluded: ReadonlySet<number> = new Set()): Map<number, number> {
    const neighbours = this.#neighbours();
    const distances = new Map([[start, 0]]);
    for (const [id, distance] of distances)
      for (const next of neighbours.get(id) ?? [])
        if (!distances.has(next) && !excluded.has(next)) distances.set(next, distance + 1);
    return distances;
  }

  /** Each connected member's next hop to the root. Its record may still name the one towards an earlier root. */
  parentsTowards(root: number): Map<number, number> {
    const neighbours = this.#neighbours();
    const parents = new Map([[root, 0]]);
    for (const id of parents.keys())
      for (const next of neighbours.get(id) ?? []) if (!parents.has(next)) parents.set(next, id);
    return parents;
  }

  /**
   * All members in the order in which they succeed the root: the nearest first, so that nobody attaches to its own
   * subtree, and of those the one with the most neighbours. Older versions go by id alone.
   */
  succession(root: number): number[] {
    const { isKnown } = this;
    const distances = isKnown ? this.distancesFrom(root) : new Map([[root, 0]]);
    const neighbours = isKnown ? this.#neighbours() : null;
    const depth = (id: number) => distances.get(id) ?? this.#parents.size;
    const degree = (id: number) => neighbours?.get(id)?.length ?? 0;
    return [...this.#parents.keys()].sort((a, b) => depth(a) - depth(b) || degree(b) - degree(a) || a - b);
  }

  #neighbours(further: readonly WatchEdge[] = []): Map<number, number[]> {
    const neighbours = new Map<number, number[]>();
    for (const id of [...this.#parents.keys(), ...further.flat()]) neighbours.set(id, []);
    for (const [id, parent] of [...this.#parents, ...further]) {
      if (parent === null || !neighbours.has(parent)) continue;
      neighbours.get(id)?.push(parent);
      neighbours.get(parent)?.push(id);
    }
    return neighbours;
  }
}
