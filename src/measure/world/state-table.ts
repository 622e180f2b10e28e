import { assertDefined } from "../../kernel/assert.ts";
import type { Time } from "../../kernel/time.ts";
import type { ProcessorLoad } from "../../simulation/processor.ts";
import type { TracedNode } from "../../simulation/traced.ts";
import { LivenessProbe } from "./liveness.ts";

/**
 * The present state of every node, for probes that would otherwise each keep a copy. It follows a run beyond its end,
 * so a probe that reports on the end must read it in `ended`.
 */
export class StateTable extends LivenessProbe {
  /** The nodes that have been up, in the order of their first start. */
  readonly started: number[] = [];
  wasAnyDown = false;
  // The state and load of each node's latest process, by node id.
  readonly #states: (TracedNode | undefined)[];
  readonly #loads: (ProcessorLoad | undefined)[];

  constructor(nodes: number) {
    super();
    this.#states = new Array(nodes + 1).fill(undefined);
    this.#loads = new Array(nodes + 1).fill(undefined);
  }

  override nodeUp(time: Time, node: number, state?: TracedNode, load?: ProcessorLoad): void {
    if (this.#states[node] === undefined) this.started.push(node);
    this.#states[node] = state;
    this.#loads[node] = load;
    super.nodeUp(time, node);
  }

  protected liveChanged(_time: Time, _node: number, isLive: boolean): void {
    this.wasAnyDown ||= !isLive;
  }

  isWaiting(): boolean {
    return false;
  }

  live(): number[] {
    return this.started.filter((node) => this.isLive(node));
  }

  stateOf(node: number): TracedNode {
    return assertDefined(this.#states[node]);
  }

  loadOf(node: number): ProcessorLoad {
    return assertDefined(this.#loads[node]);
  }
}
