import type { Time } from "../../kernel/time.ts";
import type { TimelineMark } from "./marks.ts";
import type { ViewStore } from "./store.ts";
import type { Timeline } from "./timeline.ts";

/** Navigation shared by buttons and keys. */
export interface Movement {
  toggle(): void;
  /** Jumps to the next or previous mark. */
  jump(direction: 1 | -1): void;
  /** By a share of the visible part. */
  step(share: number): void;
  toStart(): void;
  toEnd(): void;
  /** By less than 1 to see less of the run. */
  zoom(factor: number): void;
  whole(): void;
}

export function makeMovement(
  store: ViewStore,
  timeline: Timeline,
  marks: readonly TimelineMark[],
  end: Time,
): Movement {
  const moveTo = (time: Time) => store.update({ time: Math.max(0, Math.min(end, time)), isPlaying: false });
  return {
    toggle() {
      const { isPlaying, time, from, to } = store.view;
      store.update({ isPlaying: !isPlaying, ...(!isPlaying && time >= Math.min(to, end) ? { time: from } : {}) });
    },
    jump(direction) {
      const { time } = store.view;
      const next = direction > 0 ? marks.find((mark) => mark.time > time) : marks.findLast((mark) => mark.time < time);
      if (next !== undefined) moveTo(next.time);
    },
    step(share) {
      const { time, from, to } = store.view;
      moveTo(time + share * (to - from));
    },
    toStart: () => moveTo(store.view.from),
    toEnd: () => moveTo(store.view.to),
    zoom: (factor) => timeline.zoom(factor, store.view.time),
    whole: () => store.update({ from: 0, to: end }),
  };
}
