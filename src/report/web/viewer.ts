import { assertDefined } from "../../kernel/assert.ts";
import type { Time } from "../../kernel/time.ts";
import { addressOfView, viewOfAddress } from "./address.ts";
import { drawWhenSeen, PanelChart } from "./charts.ts";
import { makeControls } from "./controls.ts";
import { make, onCanvasResize } from "./dom.ts";
import { Inspector } from "./inspector.ts";
import { marksOf, type TimelineMark } from "./marks.ts";
import type { Movement } from "./movement.ts";
import { makeMovement } from "./movement.ts";
import { spreadingInAll, spreadingUpdate } from "./opening.ts";
import { panelsOf } from "./panels.ts";
import { needsPathLayout } from "./path-layout.ts";
import type { ReportedModel } from "./reported-series.ts";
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
  const store = new ViewStore({
    time: start,
    from: 0,
    to: end,
    node: null,
    link: null,
    key: null,
    isByPath: models.some(({ run }) => needsPathLayout(run)),
    colour: first.run.header.hasMembership ? "known" : "traffic",
    isPlaying: false,
    speed: null,
  });
  store.update(embedded?.opening ?? openingOf(models, moreMarks.length > 0, end));
  const { signal } = embedded ?? new AbortController();

  const timeline = new Timeline(models, marks, store);
  const movement = makeMovement(store, timeline, marks, end);
  listenToKeys(store, movement, signal);
  const controls = makeControls(store, first.run, movement, end);
  const stages = models.map((model) => makeStage(model, store, models.find((other) => other !== model)?.run ?? null));
  const inspectors = models.map((model) => new Inspector(model, store, models.length > 1));
  const charts = panelsOf(models)
    .filter(({ name, figure = name }) => !figures.includes(figure) && !figures.includes(`replay.${name}`))
    .map((panel) => new PanelChart(panel, faults, store.view, (time) => store.update({ time, isPlaying: false })));
  const panels = make("div", { class: "panels" }, ...charts.map(({ element }) => element));
  root.replaceChildren(
    controls.element,
    make(
      "div",
      { class: `stages stages-${models.length}` },
      ...stages.map(({ element }) => element),
      make("div", { class: "inspectors" }, ...inspectors.map(({ element }) => element)),
    ),
    make("div", { class: "dock" }, timeline.element),
    figures.length === 0 ? panels : make("details", {}, make("summary", {}, "More charts"), panels),
  );

  const showText = () => {
    for (const stage of stages) stage.showCounts();
    for (const inspector of inspectors) inspector.show(store.view);
    for (const chart of charts) chart.showValues();
  };
  const showTextSoon = atLeisure(showText);
  store.listen((view) => {
    controls.show(view);
    for (const stage of stages) stage.show(view);
    timeline.show(view);
    for (const chart of charts) chart.show(view);
    showTextSoon();
  });
  showText();
  if (embedded === undefined) keepAddress(store, first, end);
  onCanvasResize(() => store.update({}), { signal });
  onThemeChange(() => store.update({}), { signal });
  for (const chart of charts) {
    onThemeChange(() => chart.applyTheme(), { signal });
    signal.addEventListener("abort", () => chart.destroy());
  }
  play(store, end, signal);
  drawWhenSeen(charts, signal);
  return store;
}

/** What the address names, or else a spreading update. */
function openingOf(models: readonly ReportedModel[], differs: boolean, end: Time): Partial<View> {
  const model = models.find(({ run }) => !run.hasOverlay) ?? assertDefined(models[0]);
  const named = within(viewOfAddress(location.hash), assertDefined(models[0]), end);
  if (Object.keys(named).length > 0) return named;
  const fault = model.run.header.faults[0]?.from;
  if (model.data.header.keys !== null) return spreadingInAll(models, fault);
  // A difference or a fault matters more than the protocol's own keys.
  return (differs || fault !== undefined) && model.run.hasOverlay ? {} : (spreadingUpdate(model) ?? {});
}

/** Leaves out what an address names and the run does not have. */
function within(view: Partial<View>, { run }: ReportedModel, end: Time): Partial<View> {
  const { nodes } = run.header;
  const isLink = (a: number, b: number) => run.links.some(({ client, server }) => client === a && server === b);
  const { time, from, to, node, link, ...rest } = view;
  const isNode = (id: number) => id >= 1 && id <= nodes;
  return {
    ...rest,
    ...(time === undefined ? {} : { time: Math.min(time, end) }),
    ...(from === undefined || to === undefined || from >= end ? {} : { from, to: Math.min(to, end) }),
    ...(node && isNode(node) ? { node, link: null } : {}),
    // An address written by hand may name the two ends in either order.
    ...(link && isLink(...link) ? { link, node: null } : {}),
    ...(link && !isLink(...link) && isLink(link[1], link[0]) ? { link: [link[1], link[0]], node: null } : {}),
  };
}

/** Moves the time on while the view says so. */
function play(store: ViewStore, end: Time, signal: AbortSignal): void {
  let last: number | null = null;
  let isRunning = false;
  const frame = (now: number) => {
    if (signal.aborted) return;
    const { isPlaying, time, to, slowMotion } = store.view;
    if (slowMotion && !isPlaying) store.update({ slowMotion: null });
    if (isPlaying && last !== null) {
      // After the browser was suspended, the run continues where it was.
      const passed = Math.min(100, now - last);
      const stop = slowMotion?.until ?? Math.min(to, end);
      const next = Math.min(stop, time + ((slowMotion?.speed ?? speedOf(store.view)) * passed) / 1000);
      store.update({ time: next, isPlaying: next < stop });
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

/** The address names what is shown, once it no longer changes. */
function keepAddress(store: ViewStore, model: ReportedModel, end: Time): void {
  // By the time that the event comes, the old view may have been written over the new address.
  window.addEventListener("hashchange", ({ newURL }) =>
    store.update(within(viewOfAddress(new URL(newURL).hash), model, end)),
  );
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isFirst = true;
  store.listen((view) => {
    if (isFirst) {
      isFirst = false;
      return;
    }
    clearTimeout(timer);
    if (view.isPlaying) return;
    timer = setTimeout(() => history.replaceState(null, "", addressOfView(view, end)), 250);
  });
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
  window.addEventListener(
    "keydown",
    (event) => {
      const { target, key } = event;
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      const isSlider = target instanceof HTMLInputElement && target.matches(".slider");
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
    },
    { signal },
  );
}
