import type { Time } from "../../kernel/time.ts";
import { Components } from "./components.ts";
import type { CutOff } from "./fault-impact.ts";
import type { ActiveFault } from "./strike.ts";

/** A time for which more nodes are cut off than without the fault. */
interface Spell {
  readonly from: Time;
  /** Cut off by earlier faults. */
  readonly base: number;
}

/**
 * For how long running nodes are outside the largest component of `graph`. A split is charged to the faults that began
 * or ended last before it.
 */
export class CutOffWatch {
  readonly graph = new Components();
  readonly #spells = new Map<ActiveFault, Spell>();
  readonly #found = new Map<ActiveFault, CutOff>();
  #suspects: ActiveFault[] = [];
  #suspectsSince: Time = 0;
  #now: Time = 0;
  /** Before the changes of this moment. */
  #outside = 0;

  /** To be called before each change: a state counts only once time has passed in it. */
  advance(time: Time): void {
    if (time > this.#now && this.#suspects.length > 0) this.#look();
    this.#now = time;
  }

  /** A fault began or ended. */
  changed(strike: ActiveFault): void {
    if (this.#now > this.#suspectsSince) this.#suspects = [];
    this.#suspectsSince = this.#now;
    this.#suspects.push(strike);
  }

  ended(time: Time): void {
    this.advance(time);
    const atEnd = this.graph.outsiders();
    for (const [strike, { from }] of this.#spells) this.#note(strike, { longest: time - from, nodes: 0, atEnd });
  }

  of(strike: ActiveFault): CutOff | null {
    return this.#found.get(strike) ?? null;
  }

  #look(): void {
    const { outside } = this.graph;
    const earlier = this.#spells.size > 0 ? this.#outside : 0;
    for (const strike of this.#suspects) {
      const base = strike.action === "blocks" && strike.to === null ? 0 : earlier;
      if (outside > base && !this.#spells.has(strike)) this.#spells.set(strike, { from: this.#now, base });
    }
    for (const [strike, { from, base }] of this.#spells) {
      const nodes = this.#suspects.includes(strike) ? outside - base : 0;
      this.#note(strike, { longest: this.#now - from, nodes, atEnd: [] });
      if (outside <= base) this.#spells.delete(strike);
    }
    this.#outside = outside;
  }

  #note(strike: ActiveFault, { nodes, longest, atEnd }: CutOff): void {
    const found = this.#found.get(strike) ?? { nodes, longest };
    this.#found.set(strike, { nodes: Math.max(nodes, found.nodes), longest: Math.max(longest, found.longest), atEnd });
  }
}
