import type { Duration, Time } from "../../kernel/time.ts";
import type { PeerState } from "../../protocols/protocol.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { Wait } from "./detection-account.ts";

export const alarmKinds = ["firstSuspicion", "firstDeath", "paused"] as const;
export type AlarmKind = (typeof alarmKinds)[number];

/** A node, or the key of the member that it left behind when it returned under a new name. */
export type MemberKey = number | string;

/** A period for which a node was down or paused. */
interface Silence {
  readonly since: Time;
  /** A silence is `settled` once no peer takes the node for a member, perhaps because it announced its leave. */
  state: "paused" | "down" | "settled";
  readonly took: Partial<Record<AlarmKind, Duration>>;
}

/** The times from the start of an outage or a pause to the first alarms about it, as the SWIM papers measure them. */
export class Alarms {
  readonly waits: Record<AlarmKind, Wait[]> = { firstSuspicion: [], firstDeath: [], paused: [] };
  readonly #silences = new Map<MemberKey, Silence>();

  /** Starts timing a node's silence. An outage during a pause continues that silence. */
  begin(time: Time, node: MemberKey, state: "paused" | "down"): void {
    const silence = this.#silences.getOrInsert(node, { since: time, state, took: {} });
    if (state === "down") silence.state = state;
  }

  rename(node: MemberKey, former: MemberKey): void {
    const silence = this.#silences.get(node);
    this.#silences.delete(node);
    if (silence !== undefined) this.#silences.set(former, silence);
  }

  endAll(time: Time): void {
    for (const node of this.#silences.keys()) this.end(time, node, "open");
  }

  seen(time: Time, node: MemberKey, state: PeerState): void {
    if (state === "suspect" || state === "dead") this.raise(time, node, "firstSuspicion");
    if (state === "dead") this.raise(time, node, "firstDeath");
  }

  raise(time: Time, node: MemberKey, kind: AlarmKind): void {
    const silence = this.#silences.get(node);
    if (silence !== undefined) silence.took[kind] ??= time - silence.since;
  }

  excuse(node: MemberKey): void {
    const silence = this.#silences.get(node);
    if (silence !== undefined) silence.state = "settled";
  }

  end(time: Time, node: MemberKey, end: Wait["end"]): void {
    const silence = this.#silences.get(node);
    if (silence === undefined) return;
    this.#silences.delete(node);
    for (const kind of alarmKinds) {
      const took = silence.took[kind];
      // Nobody has to notice a pause that ends.
      const isOwed = silence.state === "paused" ? end === "open" : silence.state === "down" && kind !== "paused";
      if (took !== undefined) this.waits[kind].push({ time: took, end: "noticed" });
      else if (isOwed) this.waits[kind].push({ time: time - silence.since, end });
    }
  }
}

/** The nodes that a fault singles out. A partition, or a fault between sites, has none. */
export function victimsOf(effect: FaultEffect): readonly number[] {
  const target = "reach" in effect ? effect.reach : effect;
  return "nodes" in target ? target.nodes : [];
}
