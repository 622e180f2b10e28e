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
  /** When the followed update of `key` was published. Of two runs, each follows its update nearest to that. */
  readonly published: Time;
  /** Whether nodes are arranged along the path of the followed update. */
  readonly isByPath: boolean;
  readonly colour: NodeColour;
  readonly isPlaying: boolean;
  /** Virtual nanoseconds that pass in a second; null: as many as take the visible part through in 20 s. */
  readonly speed: number | null;
  /** Overrides the speed: moments that are played at an even pace, and the share of them that has been played. */
  readonly slowMotion?: { readonly times: readonly Time[]; readonly played: number } | null;
}

/** Virtual nanoseconds that pass in a second. */
export function speedOf({ speed, from, to }: View): number {
  return speed ?? (to - from) / 20;
}

/** How long after it happened an event is still shown: about a third of a second of playing. */
export function afterglow(view: View): number {
  return speedOf(view) / 3;
}
