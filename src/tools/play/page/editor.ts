import { button, make } from "../../../report/web/dom.ts";
import type { Mistake } from "../../../scenario/scenario-error.ts";
import { editedFile } from "../messages.ts";

/** The scenario's YAML. Lines with mistakes are marked, and the messages stand right below. */
export class ScenarioEditor {
  readonly element: HTMLElement;
  readonly #area = make("textarea", {
    id: "yaml",
    spellcheck: "false",
    autocapitalize: "off",
    "aria-describedby": "mistakes",
  });
  /** A copy of the text behind the transparent text area, which can neither number nor mark its own lines. */
  readonly #lines = make("div", { class: "lines", "aria-hidden": "true" });
  readonly #mistakes = make("ul", { id: "mistakes" });

  constructor(onInput: () => void) {
    this.#area.addEventListener("input", onInput);
    this.element = make(
      "section",
      {},
      make("h2", {}, make("label", { for: "yaml" }, "Scenario (YAML)")),
      make("div", { class: "editor" }, make("div", {}, this.#lines, this.#area)),
      this.#mistakes,
    );
  }

  get text(): string {
    return this.#area.value;
  }

  set text(text: string) {
    const old = this.text;
    if (text !== old) {
      // The caret goes to the end of what has changed.
      let end = text.length;
      while (end > 0 && text[end - 1] === old[end - 1 + old.length - text.length]) end--;
      this.#area.value = text;
      this.#area.selectionEnd = end;
    }
    this.showMistakes([]);
  }

  showMistakes(mistakes: readonly Mistake[]): void {
    const lines = this.text.split("\n");
    const wrong = new Set(mistakes.flatMap(({ place }) => (place.file === editedFile ? place.line : [])));
    this.#lines.replaceChildren();
    for (const [index, line] of lines.entries())
      this.#lines.append(make("div", { class: wrong.has(index + 1) && "wrong" }, line));
    this.#area.setAttribute("aria-invalid", String(mistakes.length > 0));
    const items = mistakes.map(({ place: { file, line, column }, problem }) => {
      if (file !== editedFile || line === 0)
        return make("li", {}, `${file}${line === 0 ? "" : `:${line}`}: ${problem}`);
      const offset = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, column - 1);
      const go = button(`line ${line}`, "go to the mistake", () => {
        this.#area.setSelectionRange(offset, offset);
        this.#area.focus();
      });
      go.className = "plain";
      return make("li", {}, go, ` ${problem}`);
    });
    this.#mistakes.replaceChildren(...items);
  }
}
