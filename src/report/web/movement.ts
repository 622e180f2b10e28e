import type { Time } from "../../kernel/time.ts";
import type { TimelineMark } from "./marks.ts";
import type { ViewStore } from "./store.ts";
import type { Timeline } from "./timeline.ts";

export type Movement = ReturnType<typeof makeMovement>;

/** Navigation shared by buttons and keys. */
export function makeMovement(store: ViewStore, timeline: Timeline, marks: readonly TimelineMark[], end: Time) {
  const moveTo = (time: Time) => store.update({ time: Math.max(0, Math.min(end, time)), isPlaying: false });
  return {
    toggle() {
      const { isPlaying, time, from, to } = store.view;
      store.update({ isPlaying: !isPlaying, ...(!isPlaying && time >= Math.min(to, end) ? { time: from } : {}) });
    },
    /** Jumps to the next or previous mark. */
    jump(direction: 1 | -1) {
      const { time } = store.view;
      const next = direction > 0 ? marks.find((mark) => mark.time > time) : marks.findLast((mark) => mark.time < time);
      if (next !== undefined) moveTo(next.time);
    },
    /** By a share of the visible part. */
    step(share: number) {
      const { time, from, to } = store.view;
      moveTo(time + share * (to - from));
    },
    toStart: () => moveTo(store.view.from),
    toEnd: () => moveTo(store.view.to),
    /** By less than 1 to see less of the run. */
    zoom: (factor: number) => timeline.zoom(factor, store.view.time),
    whole: () => store.update({ from: 0, to: end }),
  };
}
