import type { Time } from "../../kernel/time.ts";

/** What nodes are coloured by. */
export type NodeColour = "known" | "traffic" | "connections" | "busy" | "backlog" | "site" | "group" | "release";

/** The state of the page: everything that it shows is a function of this and the runs. */
export interface View {
  readonly time: Time;
  /** The part of the run that timeline and charts show. */
  readonly from: Time;
  readonly to: Time;
  readonly node: number | null;
  /** Client and server of the selected connection. */
  readonly link: readonly [number, number] | null;
  readonly key: string | null;
  /** Whether nodes are arranged along the path of the followed update. */
  readonly isByPath: boolean;
  readonly colour: NodeColour;
  readonly isPlaying: boolean;
  /** Virtual nanoseconds that pass in a second; null: as many as take the visible part through in 20 s. */
  readonly speed: number | null;
  /** Overrides the speed while the spread of one version is replayed. */
  readonly slowMotion?: { readonly until: Time; readonly speed: number } | null;
}

/** Virtual nanoseconds that pass in a second. */
export function speedOf({ speed, from, to }: View): number {
  return speed ?? (to - from) / 20;
}

/** How long after it happened an event is still shown: about a third of a second of playing. */
export function afterglow(view: View): number {
  return speedOf(view) / 3;
}
