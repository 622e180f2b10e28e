/** A history of states. The browser's own ends whenever a script changes the editor, and knows nothing of pins. */
export class UndoHistory<State> {
  readonly #states: State[] = [];
  #index = -1;

  /** Ctrl+Z, and Ctrl+Shift+Z or Ctrl+Y, call `restore` wherever the focus is. */
  constructor(restore: (state: State) => void) {
    addEventListener("keydown", (event) => {
      // Unlike `key` and `code`, `keyCode` names the shortcut's letter in every keyboard layout.
      const step = { Z: event.shiftKey ? 1 : -1, Y: 1 }[String.fromCharCode(event.keyCode)];
      if (step === undefined || !(event.ctrlKey || event.metaKey) || event.altKey || hasDraft(event.target)) return;
      event.preventDefault();
      const state = this.#states[this.#index + step];
      if (state === undefined) return;
      this.#index += step;
      restore(state);
    });
  }

  /** A change that continues the one before it, as within a drag, is undone together with that. */
  record(state: State, isContinued: boolean): void {
    if (!isContinued) this.#index++;
    this.#states.splice(this.#index, Number.POSITIVE_INFINITY, state);
  }
}

/** Whether a text field holds typing that is not in the scenario, which is for the browser to undo. */
export function hasDraft(field: unknown): boolean {
  return field instanceof HTMLInputElement && /text|number/.test(field.type) && field.value !== field.defaultValue;
}
