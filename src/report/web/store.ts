import type { View } from "./view.ts";

export type ViewListener = (view: View, before: View) => void;

/** Holds the view and calls listeners at most once a frame, however often it changes. */
export class ViewStore {
  #view: View;
  #shown: View;
  #isScheduled = false;
  readonly #listeners: ViewListener[] = [];

  constructor(view: View) {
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

  update(change: Partial<View>): void {
    this.#view = { ...this.#view, ...change };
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
