import { assertDefined, notNull } from "../../../kernel/assert.ts";
import { button, make } from "../../../report/web/dom.ts";
import { editedText, fieldValue, inWords, listedFaults, type ScenarioEdit } from "../edits.ts";
import { fitsInLink, linkedState, linkTo, type PlayState } from "../link.ts";
import { editedFile, type PlayedRun, type PlaygroundData, type PlayOutcome, type PlayOutline } from "../messages.ts";
import { PinBoard } from "./comparison.ts";
import { ScenarioEditor } from "./editor.ts";
import type { PlayEngine } from "./engine.ts";
import { makeFaults } from "./faults.ts";
import { commandOf, downloadButton, noticesOf, showPlayed } from "./outcome.ts";
import { makeSettings, type PlayPanel, playSettings } from "./settings.ts";
import { UndoHistory } from "./undo.ts";

type State = "running" | "done" | "invalid" | "large" | "failed" | "stopped";

/** Milliseconds to wait for the next key, or for a slider to come to rest. */
const delays = { typing: 400, control: 60 };

/** Connects controls, editor, engine and results. The text and the pins are the state that all else follows. */
export class Playground {
  readonly #root: HTMLElement;
  readonly #data: PlaygroundData;
  readonly #engine: PlayEngine;
  readonly #settings: PlayPanel;
  readonly #editor = new ScenarioEditor(() => this.#type());
  readonly #faults = makeFaults((edit) => this.#edit(edit));
  readonly #board = new PinBoard({ restore: (text) => this.#change({ text }), unpin: (text) => this.#unpin(text) });
  readonly #history = new UndoHistory<PlayState>((state) => this.#adopt(state));
  readonly #pin = button("Pin result", "keep this result, to compare the next ones with it", () => this.#pinLatest());
  readonly #status = make("p", { role: "status" });
  readonly #progress = make("progress", { "aria-label": "progress of the run" });
  readonly #action = button("Stop", "", () => this.#stopOrApprove());
  readonly #notices = make("div");
  readonly #viewer = make("div", { id: "viewer" });
  readonly #download = downloadButton(editedFile, () => this.#editor.text);
  readonly #command = make("div", { class: "outcome" });
  readonly #linkNote = make("p", { class: "note" });
  /** By text. It outlasts an unpinning, which can be undone. */
  readonly #pinned = new Map<string, PlayOutcome>();
  #state: PlayState = { text: "", pins: [] };
  #latest: PlayedRun | null = null;
  #outline: PlayOutline | null = null;
  #approvedText: string | null = null;
  /** The setting that was changed last, and the text before it was touched. */
  #turned: { readonly control: string; readonly before: string } | null = null;
  #isTyping = false;
  #shown = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(root: HTMLElement, data: PlaygroundData, engine: PlayEngine) {
    this.#root = root;
    this.#data = data;
    this.#engine = engine;
    this.#settings = makeSettings(data, (...edit) => this.#edit(...edit));
    this.#viewer.addEventListener("nodeclick", this.#faults.onNodeClick);
    const reset = button("Reset", "go back to this page's own scenario", () => this.#change({ text: data.text }));
    const files = data.files.map(([path, content]) => downloadButton(path, () => content));
    const reproduce = [make("h2", {}, "Reproduce"), this.#download, ...files, this.#command, this.#linkNote];
    root.replaceChildren(
      make(
        "div",
        { class: "side" },
        make(
          "div",
          { class: "knobs" },
          make("header", {}, make("h1", {}, "gossipsim playground"), reset),
          this.#settings.element,
          this.#faults.element,
        ),
        make("div", { class: "source" }, this.#editor.element, make("section", {}, ...reproduce)),
      ),
      make(
        "div",
        { class: "results" },
        make("div", { class: "status" }, this.#status, this.#progress, this.#action, this.#pin),
        make("div", { class: "outcome" }, this.#notices, this.#board.element, this.#viewer),
      ),
    );
  }

  /** Loads the state of an address. */
  open(hash: string): void {
    const linked = linkedState(hash);
    if (linked === null || fitsInLink(linked)) this.#change(linked ?? { text: this.#data.text, pins: [] });
    else this.#halt("failed", "The scenario in this link is too long. Reset loads the page's own.");
  }

  #type(): void {
    this.#change({ text: this.#editor.text }, this.#isTyping, delays.typing);
    this.#isTyping = true;
  }

  /** A setting that is changed again starts from the same text, so what one value removed comes back with another. */
  #edit(edit: ScenarioEdit, control = "", isSlider = false): void {
    const turned = control !== "" && this.#turned?.control === control ? this.#turned : null;
    const before = turned?.before ?? this.#editor.text;
    const isDrag = isSlider && turned !== null && this.#root.dataset.state === "running";
    try {
      this.#change({ text: editedText(before, edit) }, isDrag);
      this.#turned = { control, before };
    } catch (error) {
      this.#status.querySelector("strong")?.remove();
      this.#status.prepend(make("strong", { class: "worse" }, `${(error as Error).message} `));
      this.#showControls();
    }
  }

  #pinLatest(): void {
    const { text, pins } = this.#state;
    this.#pinned.set(text, notNull(this.#latest));
    this.#change({ pins: [...new Set([...pins, text])] });
  }

  #unpin(text: string): void {
    this.#change({ pins: this.#state.pins.filter((pin) => pin !== text) });
    this.#pin.focus();
  }

  #change(change: Partial<PlayState>, isContinued = false, delay = delays.control): void {
    const state = { ...this.#state, ...change };
    if (linkTo(state) !== linkTo(this.#state)) this.#history.record(state, isContinued);
    this.#adopt(state, delay);
  }

  #adopt(state: PlayState, delay = delays.control): void {
    const isSameText = state.text === this.#state.text;
    if (!isSameText) this.#turned = null;
    this.#state = state;
    this.#isTyping = false;
    this.#editor.text = state.text;
    this.#halt("running", "Simulating…");
    if (isSameText) void this.#run();
    else this.#timer = setTimeout(() => this.#run(), delay);
  }

  async #run(): Promise<void> {
    const { text, pins } = this.#state;
    this.#isTyping = false;
    const fits = fitsInLink(this.#state);
    history.replaceState(null, "", fits && (text !== this.#data.text || pins.length > 0) ? linkTo(this.#state) : "#");
    this.#linkNote.textContent = `The address of this page ${fits ? "carries" : "cannot hold"} the scenario and pins.`;
    this.#faults.list(listedFaults(text));
    // A pin that came by a link has no result yet.
    for (const pin of pins) if (!this.#pinned.has(pin)) this.#pinned.set(pin, await this.#simulate(pin));
    const known = this.#latest?.text === text ? this.#latest : this.#pinned.get(text);
    const outcome = known?.kind === "done" ? known : await this.#simulate(text);
    if (pins.includes(text)) this.#pinned.set(text, outcome);
    if (outcome.kind === "done") this.#show(outcome);
    else this.#editor.showMistakes(outcome.mistakes ?? []);
    if (outcome.kind === "invalid") this.#showControls();
    this.#board.show(new Map(pins.map((pin) => [pin, assertDefined(this.#pinned.get(pin))])), this.#latest);
    this.#enter(outcome.kind, outcome.kind === "done" ? outcome.result.heading : outcome.problem);
  }

  #simulate(text: string): Promise<PlayOutcome> {
    const fields = playSettings.map(({ field }) => field);
    const request = { text, fields, files: this.#data.files, isApproved: text === this.#approvedText };
    return this.#engine.run(request, (reply) => {
      if (reply.kind === "progress") this.#progress.value = reply.share;
      else if (text === this.#state.text) this.#showControls(reply.outline);
    });
  }

  /** Without an outline the text may be invalid. The controls then show what it says, or their last valid values. */
  #showControls(valid?: PlayOutline): void {
    this.#outline = valid ?? this.#outline;
    if (this.#outline === null) return;
    const values = { ...this.#outline.values };
    for (const field of valid ? [] : Object.keys(values))
      values[field] = inWords(fieldValue(this.#state.text, field) ?? values[field]);
    for (const panel of [this.#settings, this.#faults]) panel.show({ ...this.#outline, values });
    this.#download.textContent = `Download ${this.#outline.name}.yaml`;
  }

  #show(run: PlayedRun): void {
    this.#showControls(run.outline);
    if (run === this.#latest) return;
    this.#latest = run;
    this.#notices.replaceChildren(...noticesOf(run.result));
    this.#shown.abort();
    this.#shown = new AbortController();
    showPlayed(this.#viewer, run.result, this.#shown.signal);
    this.#command.replaceChildren(...commandOf(run));
  }

  #stopOrApprove(): void {
    const { state } = this.#root.dataset;
    if (state === "large") this.#approvedText = this.#state.text;
    if (state === "running") this.#halt("stopped", "Stopped.");
    else this.#adopt(this.#state);
  }

  #halt(state: State, message: string): void {
    clearTimeout(this.#timer);
    this.#engine.cancel();
    this.#enter(state, message);
  }

  #enter(state: State, message: string): void {
    const actions: Partial<Record<State, string>> = { running: "Stop", large: "Run anyway", stopped: "Run" };
    this.#root.dataset.state = state;
    this.#status.textContent = message;
    this.#progress.removeAttribute("value");
    this.#progress.hidden = state !== "running";
    this.#action.textContent = actions[state] ?? "";
    this.#action.hidden = actions[state] === undefined;
    this.#pin.disabled = state !== "done";
  }
}
