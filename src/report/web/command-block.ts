import { button, make, setText } from "./dom.ts";

/** Gives every command that the page was written with its button. */
export function completeCommands(): void {
  for (const written of document.querySelectorAll<HTMLElement>("pre.command"))
    written.replaceWith(copyableCommand(written.textContent ?? ""));
}

/** A shell command with a button that copies it. */
export function copyableCommand(command: string): HTMLElement {
  const text = make("pre", { class: "command", tabindex: 0 }, command);
  const copy = button("copy", "copy the command", async () => {
    setText(copy, (await copied(command)) ? "copied" : "press Ctrl+C");
    if (copy.textContent !== "copied") getSelection()?.selectAllChildren(text);
    setTimeout(() => setText(copy, "copy"), 2000);
  });
  return make("div", { class: "copyable" }, text, copy);
}

/** False where the browser lets no page write to the clipboard. */
async function copied(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
