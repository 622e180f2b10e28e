import type { Time } from "../../kernel/time.ts";
import type { View } from "./view.ts";

export type ViewListener = (view: View, before: View) => void;

/** Holds the view and calls listeners at most once a frame, however often it changes. */
export class ViewStore {
  #view: View;
  #shown: View;
  #isScheduled = false;
  readonly #end: Time;
  readonly #listeners: ViewListener[] = [];

  constructor(view: View, end: Time) {
    this.#end = end;
    this.#view = view;
    this.#shown = view;
  }

  get view(): View {
    return this.#view;
  }

  /** The listener is called at once, and then after each change. */
  listen(listener: ViewListener): void {
    this.#listeners.push(listener);
    listener(this.#view, this.#view);
  }

  /** A new time takes the visible part along, unless the change sets that too. */
  update(change: Partial<View>): void {
    this.#view = { ...this.#view, ...change };
    const { time, from, to } = this.#view;
    if ("time" in change && !("from" in change) && (time < from || time > to)) {
      const start = Math.max(0, Math.min(this.#end - (to - from), time - (to - from) / 2));
      this.#view = { ...this.#view, from: start, to: start + (to - from) };
    }
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    requestAnimationFrame(() => this.flush());
  }

  /** Shows what has changed without waiting for the next frame. */
  flush(): void {
    this.#isScheduled = false;
    const before = this.#shown;
    this.#shown = this.#view;
    for (const listener of this.#listeners) listener(this.#shown, before);
  }
}

/** Calls `action` soon after it is asked to, but a few times a second only: for text, which nobody reads faster. */
export function atLeisure(action: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let last = 0;
  return () => {
    if (timer !== undefined) return;
    timer = setTimeout(
      () => {
        timer = undefined;
        last = performance.now();
        action();
      },
      Math.max(30, last + 250 - performance.now()),
    );
  };
}
