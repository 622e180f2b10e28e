import { assertDefined } from "../../kernel/assert.ts";
import type { Time } from "../../kernel/time.ts";
import { addressOfView, viewOfAddress } from "./address.ts";
import { drawWhenSeen, PanelChart } from "./charts.ts";
import { makeControls } from "./controls.ts";
import { make, onCanvasResize } from "./dom.ts";
import { Inspector } from "./inspector.ts";
import { marksOf, type TimelineMark } from "./marks.ts";
import { type Movement, makeMovement } from "./movement.ts";
import { coloursOf } from "./node-colours.ts";
import { following, spreadingInAll } from "./opening.ts";
import { panelsOf } from "./panels.ts";
import { needsPathLayout } from "./path-layout.ts";
import type { ReportedModel } from "./reported-series.ts";
import type { RunModel } from "./run-model.ts";
import { makeStage } from "./stage.ts";
import { atLeisure, ViewStore } from "./store.ts";
import { onThemeChange } from "./theme.ts";
import { Timeline } from "./timeline.ts";
import { speedOf, type View } from "./view.ts";

export interface ViewerOptions {
  readonly marks?: readonly TimelineMark[];
  /** The names of the page's figures. The viewer's charts do not repeat them, and are then behind a click. */
  readonly figures?: readonly string[];
  /** For a page that shows one run after another, and has its own use for the address. */
  readonly embedded?: {
    /** Aborted to release the viewer's listeners and charts. */
    readonly signal: AbortSignal;
    readonly opening: Partial<View>;
  };
}

/** Shows one run, or two side by side on one clock, in `root`. */
export function startViewer(
  root: HTMLElement,
  models: readonly ReportedModel[],
  { marks: moreMarks = [], figures = [], embedded }: ViewerOptions = {},
): ViewStore {
  const [first] = models;
  if (first === undefined) throw new RangeError("nothing to show");
  const end = Math.max(...models.map(({ run }) => run.header.endTime));
  const ofRuns = models.flatMap(({ name, run, data }) =>
    marksOf(run, data.header).map((mark) =>
      models.length === 1 ? mark : { ...mark, label: `${mark.label} (${name})` },
    ),
  );
  const marks = [...ofRuns, ...moreMarks].sort((a, b) => a.time - b.time);
  const faults = models.flatMap(({ run }) => run.header.faults).sort((a, b) => a.from - b.from);
  const { membershipTime, settledTime } = first.data.header;
  const start = moreMarks[0]?.time ?? faults[0]?.from ?? membershipTime ?? settledTime ?? end;
  const runs = models.map(({ run }) => run);
  const usual: View = {
    time: start,
    from: 0,
    to: end,
    node: null,
    link: null,
    key: null,
    published: 0,
    isByPath: models.some(({ run }) => needsPathLayout(run)),
    colour: first.run.header.hasMembership ? "known" : "traffic",
    isPlaying: false,
    speed: null,
  };
  const viewAt = (hash: string): View => {
    const named = within(viewOfAddress(hash), runs, usual);
    return { ...usual, ...(Object.keys(named).length > 0 ? named : openingOf(models, moreMarks.length > 0)) };
  };
  const store = new ViewStore(embedded ? { ...usual, ...embedded.opening } : viewAt(location.hash), end);
  const { signal } = embedded ?? new AbortController();

  const timeline = new Timeline(models, marks, store);
  const movement = makeMovement(store, timeline, marks, end);
  listenToKeys(store, movement, signal);
  const controls = makeControls(store, runs, movement, end);
  const sides = models.map((model) => {
    const stage = makeStage(model, store, runs.find((run) => run !== model.run) ?? null);
    const inspector = new Inspector(model, store);
    return { stage, inspector, element: make("div", { class: "side" }, stage.element, inspector.element) };
  });
  let [clicked] = sides;
  for (const side of sides) side.element.addEventListener("click", () => (clicked = side));
  const charts = panelsOf(models)
    .filter(({ name, figure = name }) => !figures.includes(figure) && !figures.includes(`replay.${name}`))
    .map((panel) => new PanelChart(panel, faults, store.view, (time) => store.update({ time, isPlaying: false })));
  const panels = make("div", { class: "panels" }, ...charts.map(({ element }) => element));
  root.replaceChildren(
    controls.element,
    make("div", { class: `stages stages-${models.length}` }, ...sides.map(({ element }) => element)),
    make("div", { class: "dock" }, timeline.element),
    figures.length === 0 ? panels : make("details", {}, make("summary", {}, "More charts"), panels),
  );

  const showText = () => {
    for (const { stage } of sides) stage.showCounts();
    for (const { inspector } of sides) inspector.show(store.view);
    for (const chart of charts) chart.showValues();
  };
  const showTextSoon = atLeisure(showText);
  const reveal = (view: View) => {
    showText();
    [clicked, ...sides].find((side) => side?.inspector.has(view))?.inspector.reveal();
  };
  store.listen((view, before) => {
    if (view.node !== before.node || view.link !== before.link) reveal(view);
    controls.show(view);
    for (const { stage } of sides) stage.show(view);
    timeline.show(view);
    for (const chart of charts) chart.show(view);
    showTextSoon();
  });
  showText();
  if (embedded === undefined) {
    const arrive = () => {
      // A link to a moment is a link to the replay, which may stand far below the scorecard.
      if (location.hash === "") return;
      if (Math.abs(root.getBoundingClientRect().top) > innerHeight / 2) root.scrollIntoView();
      reveal(store.view);
    };
    window.addEventListener("hashchange", ({ newURL }) => {
      // By the time that the event comes, the old view may have been written over the new address.
      store.update(viewAt(new URL(newURL).hash));
      arrive();
    });
    // The figures above get their heights in the first frame.
    requestAnimationFrame(() => setTimeout(arrive));
    keepAddress(store, usual);
  }
  onCanvasResize(() => store.update({}), { signal });
  onThemeChange(() => store.update({}), { signal });
  for (const chart of charts) {
    onThemeChange(() => chart.applyTheme(), { signal });
    signal.addEventListener("abort", () => chart.destroy());
  }
  play(store, signal);
  drawWhenSeen(charts, signal);
  return store;
}

/** A spreading update. */
function openingOf(models: readonly ReportedModel[], differs: boolean): Partial<View> {
  const model = models.find(({ run }) => !run.hasOverlay) ?? assertDefined(models[0]);
  const fault = model.run.header.faults[0]?.from;
  const opening = spreadingInAll([model, ...models.filter((other) => other !== model)], fault);
  // A difference, or a fault that none of them meets, matters more than the protocol's own keys.
  const isTelling = fault === undefined ? !differs || !model.run.hasOverlay : (opening.time ?? 0) >= fault;
  return model.data.header.keys !== null || isTelling ? opening : {};
}

/** Leaves out what an address names and no run has. */
function within(view: Partial<View>, runs: readonly RunModel[], { time: start, to: end }: View): Partial<View> {
  const isLink = (a: number, b: number) => runs.some((run) => run.attempts(a, b).length > 0);
  const { time, from, to, node, link, colour, ...rest } = view;
  const isNode = (id: number) => runs.some(({ header }) => id <= header.nodes);
  return {
    ...(rest.key && rest.published === undefined && following(runs, rest.key, time ?? start)),
    ...rest,
    ...(colour && coloursOf(runs).includes(colour) && { colour }),
    ...(time === undefined ? {} : { time: Math.min(time, end) }),
    ...(from === undefined || to === undefined || from >= end ? {} : { from, to: Math.min(to, end) }),
    ...(node && isNode(node) ? { node, link: null } : {}),
    // An address written by hand may name the two ends in either order.
    ...(link && isLink(link[1], link[0]) ? { link: [link[1], link[0]], node: null } : {}),
    ...(link && isLink(...link) ? { link, node: null } : {}),
  };
}

/** Moves the time on while the view says so. */
function play(store: ViewStore, signal: AbortSignal): void {
  let last: number | null = null;
  let isRunning = false;
  const frame = (now: number) => {
    if (signal.aborted) return;
    const { isPlaying, time, to, slowMotion } = store.view;
    if (slowMotion && !isPlaying) store.update({ slowMotion: null });
    if (isPlaying && last !== null) {
      // After the browser was suspended, the run continues where it was.
      const passed = Math.min(100, now - last);
      if (slowMotion) store.update(slowly(slowMotion.times, slowMotion.played + passed / 4000));
      else {
        const next = Math.min(to, time + (speedOf(store.view) * passed) / 1000);
        store.update({ time: next, isPlaying: next < to });
      }
    }
    last = isPlaying ? now : null;
    // A paused page asks for no frames, which would keep the processor busy.
    isRunning = isPlaying;
    if (isRunning) requestAnimationFrame(frame);
  };
  store.listen(({ isPlaying }) => {
    if (!isPlaying || isRunning) return;
    isRunning = true;
    requestAnimationFrame(frame);
  });
}

function slowly(times: readonly Time[], played: number): Partial<View> {
  const place = Math.min(1, played) * (times.length - 1);
  const [last = 0, next = last] = times.slice(Math.floor(place), Math.floor(place) + 2);
  return { time: last + (next - last) * (place % 1), isPlaying: played < 1, slowMotion: { times, played } };
}

/** The address names what is shown, from the first change on. It does not follow a running clock. */
function keepAddress(store: ViewStore, usual: View): void {
  const write = atLeisure(() => history.replaceState(null, "", addressOfView(store.view, usual)));
  store.listen((view, before) => {
    const now = addressOfView(view.isPlaying ? { ...view, time: before.time } : view, usual);
    if (now !== addressOfView(before, usual) || view.isPlaying !== before.isPlaying) write();
  });
}

/** What the user did last, apart from pressing Space. It outlasts a viewer, which a click may replace. */
let lastInput = "";

/** Whether Space is meant for the focused element, and not for one that merely kept the focus after its use. */
function takesSpace(element: HTMLElement): boolean {
  const isText = element.matches("textarea, input:not([type=checkbox], [type=range])");
  return isText ? lastInput !== "Enter" || !element.matches(".controls :valid") : lastInput !== "pointer";
}

/** Keyboard shortcuts for the buttons, unless the focused element handles keys itself. */
function listenToKeys(store: ViewStore, movement: Movement, signal: AbortSignal): void {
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
  window.addEventListener("pointerdown", () => (lastInput = "pointer"), { signal });
  window.addEventListener(
    "keydown",
    (event) => {
      const { target, key } = event;
      // A shortcut leaves a clicked button as it is.
      if (key !== " " && (key === "Tab" || !(target instanceof HTMLButtonElement))) lastInput = key;
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      const isSlider = target instanceof HTMLInputElement && target.matches(".slider");
      const takesKeys =
        target instanceof HTMLElement && !isSlider && target.matches("input, select, textarea, button, summary, a");
      // A button takes only those that press it.
      const isForButton = target instanceof HTMLButtonElement && key !== " " && key !== "Enter";
      if (takesKeys && !isForButton && (key !== " " || takesSpace(target))) return;
      // Elsewhere these scroll the page.
      if (!isSlider && /^(Home|End|Page)/.test(key)) return;
      const action = actions[key];
      if (action === undefined) return;
      event.preventDefault();
      action();
    },
    { signal },
  );
}
