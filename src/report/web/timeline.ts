import type { Time } from "../../kernel/time.ts";
import { formatBytes } from "../../kernel/units.ts";
import { visibleText } from "../safe-text.ts";
import { clockText, ticksOf } from "./clock-text.ts";
import { fitCanvas, make, setText, shownSize } from "./dom.ts";
import { drawFaults } from "./fault-spans.ts";
import type { TimelineMark } from "./marks.ts";
import { type Points, type ReportedModel, trafficSeries, valueAt } from "./reported-series.ts";
import type { RunModel } from "./run-model.ts";
import type { ViewStore } from "./store.ts";
import { theme } from "./theme.ts";
import type { View } from "./view.ts";

/** The slider over a strip of traffic, which can be zoomed. */
export class Timeline {
  readonly element: HTMLElement;
  readonly #canvas = make("canvas", { "aria-hidden": "true" });
  readonly #slider = make("input", { type: "range", step: "any", "aria-label": "time", class: "slider" });
  readonly #cursor = make("div", { class: "cursor" });
  /** What the canvas shows. */
  #drawn: readonly unknown[] = [];
  readonly #hint = make("output", { class: "hint", hidden: true });
  readonly #runs: readonly RunModel[];
  readonly #traffic: readonly Points[];
  readonly #store: ViewStore;
  readonly #marks: readonly TimelineMark[];
  readonly #end: Time;

  constructor(models: readonly ReportedModel[], marks: readonly TimelineMark[], store: ViewStore) {
    this.#runs = models.map(({ run }) => run);
    this.#traffic = models.map((model) => trafficSeries(model, ["wire"]));
    this.#store = store;
    this.#marks = marks;
    this.#end = Math.max(...this.#runs.map(({ header }) => header.endTime));
    this.element = make("div", { class: "strip" }, this.#canvas, this.#cursor, this.#slider, this.#hint);
    this.#slider.addEventListener("input", () => store.update({ time: Number(this.#slider.value), isPlaying: false }));
    // The browser's own steps depend on the range; these are those of the page.
    this.#slider.addEventListener("keydown", (event) => {
      if (/^(Arrow|Home|End|Page)/.test(event.key)) event.preventDefault();
    });
    this.element.addEventListener("wheel", (event) => this.#onWheel(event), { passive: false });
    this.element.addEventListener("pointermove", ({ clientX }) => this.#showHint(clientX));
    this.element.addEventListener("pointerleave", () => {
      this.#hint.hidden = true;
    });
  }

  show(view: View): void {
    const { time, from, to } = view;
    if (Number(this.#slider.min) !== from) this.#slider.min = String(from);
    if (Number(this.#slider.max) !== to) this.#slider.max = String(to);
    this.#slider.value = String(time);
    this.#slider.setAttribute("aria-valuetext", clockText(time, view));
    const { width, height } = shownSize(this.#canvas);
    const drawn = [from, to, width, height, window.devicePixelRatio, theme()];
    if (drawn.some((each, index) => each !== this.#drawn[index])) {
      this.#drawn = drawn;
      this.#draw(view);
    }
    const place = ((time - from) / (to - from)) * width;
    this.#cursor.hidden = place < -1 || place > width + 1;
    this.#cursor.style.transform = `translateX(${Math.round(place) - 1}px)`;
  }

  /** Zooms around a moment: by less than 1 to see less of the run. */
  zoom(factor: number, around: Time): void {
    const { from, to } = this.#store.view;
    const span = Math.min(this.#end, Math.max(this.#end / 1e5, (to - from) * factor));
    const start = Math.max(0, Math.min(this.#end - span, around - ((around - from) / (to - from)) * span));
    this.#store.update({ from: start, to: start + span });
  }

  #timeAt(clientX: number): Time {
    const { left, width } = this.#canvas.getBoundingClientRect();
    const { from, to } = this.#store.view;
    return from + Math.max(0, Math.min(1, (clientX - left) / width)) * (to - from);
  }

  #onWheel(event: WheelEvent): void {
    if (event.deltaX !== 0 && Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      event.preventDefault();
      const { from, to } = this.#store.view;
      const span = to - from;
      const start = Math.max(0, Math.min(this.#end - span, from + (event.deltaX / this.#canvas.clientWidth) * span));
      this.#store.update({ from: start, to: start + span });
      return;
    }
    // A page that scrolls past the timeline does not zoom it.
    if (!event.ctrlKey && !event.shiftKey && !event.metaKey) return;
    event.preventDefault();
    this.zoom(event.deltaY > 0 ? 1.25 : 0.8, this.#timeAt(event.clientX));
  }

  #showHint(clientX: number): void {
    const { left, width } = this.#canvas.getBoundingClientRect();
    const { from, to } = this.#store.view;
    const time = this.#timeAt(clientX);
    const near = this.#marks.filter((mark) => Math.abs(mark.time - time) < ((to - from) / width) * 6);
    const rates = this.#traffic.map((rates) => `${formatBytes(valueAt(rates, time) ?? 0)}/s`);
    setText(
      this.#hint,
      [clockText(time, { from, to }), rates.join(" | "), ...near.map(({ label }) => label)].join(" · "),
    );
    this.#hint.hidden = false;
    const half = this.#hint.offsetWidth / 2;
    this.#hint.style.left = `${Math.max(half, Math.min(width - half, clientX - left))}px`;
  }

  #draw({ from, to }: View): void {
    const { context, width, height } = fitCanvas(this.#canvas);
    if (width === 0) return;
    const { series, muted, accent, refused, culled, line } = theme();
    const x = (moment: Time) => ((moment - from) / (to - from)) * width;
    const base = height - 16;
    const top = 14;
    drawFaults(
      context,
      this.#runs.flatMap(({ header }) => header.faults),
      x,
      { left: 0, right: width, top, bottom: base },
    );
    for (const [index, run] of this.#runs.entries()) {
      const totals = run.totalByFrame;
      const { frame } = run.header;
      const [first, last] = [run.frameAt(from), run.frameAt(to)];
      // Where frames share a pixel, the busiest one counts.
      const heights = new Float64Array(Math.ceil(width) + 1);
      for (let at = first; at <= last; at++) {
        const end = Math.min(
          heights.length - 1,
          Math.max(Math.floor(x(at * frame)), Math.floor(x((at + 1) * frame)) - 1),
        );
        for (let pixel = Math.max(0, Math.floor(x(at * frame))); pixel <= end; pixel++)
          heights[pixel] = Math.max(heights[pixel] ?? 0, totals[at] ?? 0);
      }
      const most = heights.reduce((max, value) => Math.max(max, value), 1);
      context.fillStyle = series[index] ?? muted;
      context.globalAlpha = this.#runs.length > 1 ? 0.5 : 0.75;
      context.beginPath();
      context.moveTo(0, base);
      for (const [pixel, value] of heights.entries())
        context.lineTo(pixel, base - Math.sqrt(value / most) * (base - top));
      context.lineTo(width, base);
      context.fill();
      context.globalAlpha = 1;
    }
    context.strokeStyle = line;
    context.beginPath();
    context.moveTo(0, base + 0.5);
    context.lineTo(width, base + 0.5);
    context.stroke();
    const colours = {
      membership: accent,
      settled: muted,
      fault: refused,
      healed: muted,
      refusals: refused,
      difference: culled,
    };
    context.font = "11px system-ui, sans-serif";
    context.textAlign = "left";
    for (const [index, mark] of this.#marks.entries()) {
      const place = x(mark.time);
      if (place < -1 || place > width + 1) continue;
      // The whole sign must be seen, also at the ends.
      const at = Math.max(5, Math.min(width - 5, place));
      context.strokeStyle = context.fillStyle = colours[mark.kind];
      context.beginPath();
      context.moveTo(place, top);
      context.lineTo(place, base);
      context.stroke();
      context.beginPath();
      if (mark.kind === "membership") context.arc(at, top - 6, 4, 0, 2 * Math.PI);
      else if (mark.kind === "settled" || mark.kind === "healed") context.rect(at - 3.5, top - 9.5, 7, 7);
      else {
        context.moveTo(at - 4.5, top - 10);
        context.lineTo(at + 4.5, top - 10);
        context.lineTo(at, top - 2);
      }
      context.fill();
      // Where there is room, in words; the others say what they are when the pointer is on them.
      const next = this.#marks[index + 1];
      const room = Math.min(width, next === undefined ? width : x(next.time) - 8) - at - 9;
      context.fillStyle = muted;
      const label = visibleText(mark.label);
      if (context.measureText(label).width <= room) context.fillText(label, at + 8, top - 3);
    }
    context.fillStyle = muted;
    for (const { value, label } of ticksOf({ from, to }, width / 80)) {
      const at = x(value);
      context.fillRect(at, base, 1, 4);
      context.textAlign = at < 16 ? "left" : at > width - 24 ? "right" : "center";
      context.fillText(label, at, height - 2);
    }
  }
}
