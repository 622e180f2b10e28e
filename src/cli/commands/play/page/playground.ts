import { notNull } from "../../../../kernel/assert.ts";
import { button, make } from "../../../../report/web/dom.ts";
import { editedText, listedFaults, type ScenarioEdit } from "../edits.ts";
import { linkedScenario, linkTo } from "../link.ts";
import type { PlaygroundData, PlayOutline, PlayReply } from "../messages.ts";
import { PinBoard } from "./comparison.ts";
import { ScenarioEditor } from "./editor.ts";
import type { PlayEngine } from "./engine.ts";
import { makeFaults } from "./faults.ts";
import { noticesOf, showPlayed, takeAway } from "./outcome.ts";
import { makeSettings, type PlayPanel, playSettings } from "./settings.ts";

type State = "running" | "done" | "invalid" | "large" | "failed" | "stopped";

/** Milliseconds to wait for the next key, or for a slider to come to rest. */
const delays = { typing: 400, control: 60 };

/** Characters of a scenario in the address. The page itself lays this text out, so a link must not make it huge. */
const maxLinked = 100_000;

/** Connects controls, editor, engine and results. The editor's text is the state that all others follow. */
export class Playground {
  readonly #root: HTMLElement;
  readonly #data: PlaygroundData;
  readonly #engine: PlayEngine;
  readonly #settings: PlayPanel;
  readonly #editor = new ScenarioEditor(() => this.#schedule(delays.typing));
  readonly #faults = makeFaults((edit) => this.#edit(edit));
  readonly #board = new PinBoard(
    (text) => this.#load(text),
    () => this.#schedule(0),
  );
  readonly #status = make("p", { role: "status" });
  readonly #progress = make("progress", { "aria-label": "progress of the run" });
  readonly #action = button("Stop", "", () => this.#stopOrApprove());
  readonly #notices = make("div");
  readonly #viewer = make("div", { id: "viewer" });
  readonly #reproduce = make("section", { class: "outcome" });
  #outline: PlayOutline | null = null;
  #approvedNodes = 0;
  #shown = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(root: HTMLElement, data: PlaygroundData, engine: PlayEngine) {
    this.#root = root;
    this.#data = data;
    this.#engine = engine;
    this.#settings = makeSettings(data, (edit) => this.#edit(edit));
    this.#viewer.addEventListener("nodeclick", this.#faults.onNodeClick);
    const reset = button("Reset", "go back to the scenario that this page was made with", () => this.#load(data.text));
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
        make("div", { class: "source" }, this.#editor.element, this.#reproduce),
      ),
      make(
        "div",
        { class: "results" },
        make("div", { class: "status" }, this.#status, this.#progress, this.#action, this.#board.pin),
        make("div", { class: "outcome" }, this.#notices, this.#board.element, this.#viewer),
      ),
    );
  }

  /** Loads the scenario of an address. What the visitor agreed to for another scenario does not hold for it. */
  open(hash: string): void {
    const linked = linkedScenario(hash);
    this.#approvedNodes = 0;
    if (linked === null || linked.length <= maxLinked) this.#load(linked ?? this.#data.text);
    else this.#halt("failed", "The scenario in this link is too long. Reset loads the page's own.");
  }

  #load(text: string): void {
    this.#editor.text = text;
    this.#schedule(delays.control);
  }

  #edit(edit: ScenarioEdit): void {
    const text = editedText(this.#editor.text, edit);
    if (text === null) this.#enter("invalid", "The controls cannot change this YAML. Edit it, or reset it.");
    else this.#load(text);
  }

  #schedule(delay: number): void {
    this.#halt("running", "Simulating…");
    this.#progress.removeAttribute("value");
    this.#timer = setTimeout(() => this.#run(), delay);
  }

  #run(): void {
    const { text } = this.#editor;
    const isLinked = text !== this.#data.text && text.length <= maxLinked;
    history.replaceState(null, "", isLinked ? linkTo(text) : "#");
    const request = {
      text,
      files: this.#data.files,
      fields: playSettings.map(({ field }) => field),
      approvedNodes: this.#approvedNodes,
      pinned: this.#board.pinned(),
    };
    const faults = listedFaults(text);
    this.#faults.list(faults);
    this.#engine.run(request, (reply) => this.#receive(reply, faults));
  }

  #receive(reply: PlayReply, faults: readonly string[]): void {
    if (reply.kind === "progress") this.#progress.value = reply.share;
    else if (reply.kind === "done") this.#show(reply, faults);
    else if (reply.kind === "valid") {
      this.#outline = reply.outline;
      for (const panel of [this.#settings, this.#faults]) panel.show(reply.outline);
    } else if (reply.kind === "invalid") {
      this.#editor.showMistakes(reply.mistakes);
      this.#enter("invalid", `Not run: ${reply.mistakes[0]?.problem.slice(0, 300)}`);
    } else if (reply.kind === "large")
      this.#enter("large", `This is a large run (${reply.reason}). It may take minutes.`);
    else this.#enter("failed", `The run failed: ${reply.reason}`);
  }

  #show({ result, repeated }: Extract<PlayReply, { kind: "done" }>, faults: readonly string[]): void {
    const played = { text: this.#editor.text, outline: notNull(this.#outline), faults, result };
    this.#notices.replaceChildren(...noticesOf(result));
    this.#board.show(played, repeated);
    this.#shown.abort();
    this.#shown = new AbortController();
    showPlayed(this.#viewer, result, this.#shown.signal);
    this.#reproduce.replaceChildren(...takeAway(played, this.#data.files));
    this.#enter("done", result.heading);
  }

  #stopOrApprove(): void {
    const { state } = this.#root.dataset;
    if (state === "large") this.#approvedNodes = this.#outline?.nodes ?? 1;
    if (state === "running") this.#halt("stopped", "Stopped.");
    else this.#schedule(0);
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
    this.#progress.hidden = state !== "running";
    this.#action.textContent = actions[state] ?? "";
    this.#action.hidden = actions[state] === undefined;
    this.#board.pin.disabled = state !== "done";
  }
}
