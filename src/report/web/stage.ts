import { formatBytes, formatCount, formatDuration, formatPercent } from "../../kernel/units.ts";
import { make, patch, setText, swatch } from "./dom.ts";
import { categoryCount } from "./kind-groups.ts";
import type { LinkPhase } from "./link-phases.ts";
import { categoriesOf, scaleEnd } from "./node-colours.ts";
import { Overlay, showsMessages, versionWithPath } from "./overlay.ts";
import type { ReportedModel } from "./reported-series.ts";
import type { RunModel } from "./run-model.ts";
import type { ViewStore } from "./store.ts";
import type { NodeColour, View } from "./view.ts";

/** Part of the page that shows the view. */
export interface Shown {
  readonly element: HTMLElement;
  show(view: View): void;
}

export interface Stage extends Shown {
  /** How many connections there are of each kind. */
  showCounts(): void;
}

const phases: readonly LinkPhase[] = ["open", "cut", "opening", "forwarded", "refused", "culled", "failed"];

/** The picture of a cluster with its legend. `other`: the run that it is compared with. */
export function makeStage({ name, run }: ReportedModel, store: ViewStore, other: RunModel | null): Stage {
  const canvas = make("canvas", { role: "img", "aria-label": `nodes and connections of the cluster ${name}` });
  const hint = make("output", { class: "hint", hidden: true });
  const overlay = new Overlay(canvas, hint, run, store, other);
  const possible = phases.filter(
    (phase) => run.fixedOverlay === null || !["forwarded", "refused", "culled"].includes(phase),
  );
  const counts = new Map(possible.map((phase) => [phase, make("span", { class: "value" })]));
  const line = (phase: LinkPhase | "different", ...words: (Node | string)[]) =>
    make("li", { class: `phase-${phase}` }, make("span", { class: "swatch" }), ...words);
  const ofLinks = make(
    "ul",
    { class: "phases" },
    ...[...counts].map(([phase, count]) => line(phase, phase === "cut" ? "of which cut " : `${phase} `, count)),
  );
  const messages = make("li", { class: "messages" }, make("span", { class: "swatch" }), "recent messages");
  const ofLines = make(
    "ul",
    { class: "phases" },
    run.fixedOverlay && line("open", "fixed topology"),
    messages,
    run.header.faults.length === 0 ? null : line("cut", "cut"),
  );
  const ofNodes = make("div", { class: "nodes-legend" });
  const ofConnections = run.hasOverlay ? ofLinks : ofLines;
  if (other !== null) ofConnections.append(line("different", "differs from the other run"));
  const ofOrigin = make("span", {}, make("span", { class: "swatch publisher" }), "publisher");
  const byPath = make("input", { type: "checkbox" });
  byPath.addEventListener("change", () => store.update({ isByPath: byPath.checked }));
  const arrangement = make("label", {}, byPath, " arrange by path");
  const element = make(
    "div",
    { class: "stage" },
    other === null ? null : make("h3", {}, name),
    make("div", { class: "picture" }, canvas, hint),
    make("div", { class: "legends" }, ofConnections, ofOrigin, ofNodes, arrangement),
  );
  let links: ReadonlyMap<LinkPhase, readonly unknown[]> = new Map();
  return {
    element,
    show(view) {
      links = overlay.draw(view);
      messages.hidden = !showsMessages(run, view);
      const hasPath = versionWithPath(run, view) !== null;
      byPath.checked = view.isByPath;
      arrangement.hidden = !hasPath;
      ofConnections.hidden = hasPath && view.isByPath;
      ofOrigin.hidden = !ofConnections.hidden;
      patch(ofNodes, run.followed(view) ? keyLegend() : colourLegend(run, other, view.colour));
    },
    showCounts() {
      const size = (phase: LinkPhase) => links.get(phase)?.length ?? 0;
      for (const [phase, count] of counts)
        setText(count, formatCount(size(phase) + (phase === "open" ? size("cut") : 0)));
    },
  };
}

function keyLegend(): Node[] {
  const entry = (look: string, text: string) => make("span", {}, make("span", { class: `swatch ${look}` }), text);
  return [
    entry("holds", "received it"),
    entry("holds newer", "skipped it"),
    entry("holds older", "has an older one"),
    entry("way", "its path"),
    entry("way latest", "just now"),
  ];
}

function colourLegend(run: RunModel, other: RunModel | null, colour: NodeColour): Node[] {
  const names = categoriesOf(run, colour);
  if (names === null) {
    const words = scaleText[colour] ?? formatCount;
    return [
      make("span", {}, "0"),
      make("span", { class: "ramp" }),
      make("span", {}, words(scaleEnd([run, other], colour))),
    ];
  }
  // More names than colours say nothing.
  if (names.length > categoryCount) return [];
  return names.map((name, index) => make("span", {}, swatch(index), name));
}

const scaleText: Partial<Record<NodeColour, (value: number) => string>> = {
  known: formatPercent,
  traffic: (bytes) => `${formatBytes(bytes)}/s`,
  busy: formatPercent,
  backlog: formatDuration,
};
