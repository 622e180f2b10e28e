import { incidentTo } from "../../network/rules/link-selector.ts";
import type { Rule, Rules } from "../../network/rules/rules.ts";
import type { Machine, ProcessState } from "../machine.ts";
import type { FaultEffect } from "./fault-effect.ts";

interface HoldOptions {
  readonly state: Exclude<ProcessState, "running">;
  readonly effect: FaultEffect;
  readonly rules: Rules;
}

/** Keeps machines down, suspended or paused for one fault. */
export class MachineHold {
  readonly #options: HoldOptions;
  readonly #onOver: () => void;
  #machines: readonly Machine[];
  #silence: Rule | null = null;

  /** `onOver` is called when the last machine has been released. */
  constructor(machines: readonly Machine[], options: HoldOptions, onOver: () => void) {
    const { state, effect } = options;
    this.#machines = machines;
    this.#options = options;
    this.#onOver = onOver;
    this.#updateSilence();
    for (const machine of machines) machine.hold(state, effect.kind === "stop" || effect.kind === "upgrade");
  }

  release(nodes: readonly number[]): void {
    const ids = new Set(nodes);
    const released = this.#machines.filter(({ id }) => ids.has(id));
    if (released.length === 0) return;
    this.#machines = this.#machines.filter(({ id }) => !ids.has(id));
    this.#updateSilence();
    for (const machine of released) machine.release(this.#options.state);
    if (this.#machines.length === 0) this.#onOver();
  }

  /** A machine without power answers nothing: the resets of its connections are lost, and so is what comes in. */
  #updateSilence(): void {
    const { effect, rules } = this.#options;
    this.#silence?.end();
    if (effect.kind !== "powerOff" || this.#machines.length === 0) return;
    this.#silence = rules.add(incidentTo(this.#machines.map(({ id }) => id)), { drop: true });
    this.#silence.begin();
  }
}
