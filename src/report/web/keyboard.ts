import type { Movement } from "./movement.ts";
import type { ViewStore } from "./store.ts";

/** Keyboard shortcuts for the buttons, unless the focused element handles keys itself. */
export function listenToKeys(store: ViewStore, movement: Movement): void {
  const actions: Readonly<Record<string, () => void>> = {
    " ": movement.toggle,
    "[": () => movement.jump(-1),
    "]": () => movement.jump(1),
    ArrowLeft: () => movement.step(-0.005),
    ArrowRight: () => movement.step(0.005),
    PageDown: () => movement.step(-0.05),
    PageUp: () => movement.step(0.05),
    Home: movement.toStart,
    End: movement.toEnd,
    "+": () => movement.zoom(0.5),
    "-": () => movement.zoom(2),
    "0": movement.whole,
    Escape: () => store.update({ node: null, link: null, key: null }),
  };
  window.addEventListener("keydown", (event) => {
    const { target, key } = event;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const isSlider = target instanceof HTMLInputElement && target.type === "range";
    const takesKeys =
      target instanceof HTMLElement && !isSlider && target.matches("input, select, textarea, button, summary, a");
    // A button takes only those that press it.
    const isForButton = target instanceof HTMLButtonElement && key !== " " && key !== "Enter";
    if (takesKeys && !isForButton) return;
    // Elsewhere these scroll the page.
    if (!isSlider && /^(Home|End|Page)/.test(key)) return;
    const action = actions[key];
    if (action === undefined) return;
    event.preventDefault();
    action();
  });
}
