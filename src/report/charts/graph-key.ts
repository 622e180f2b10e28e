import { sum } from "../../kernel/sum.ts";
import { formatDuration } from "../../kernel/units.ts";
import { type ArrivalScale, arrivalScale, rampColour } from "./arrival-scale.ts";
import { cutDash, linkColours, nodeMarks, workingLinks } from "./graph.ts";
import { drawKey, keyWidth } from "./markers.ts";
import type { Curve, Graph } from "./picture.ts";
import { type CanvasContext, colours, font } from "./style.ts";

interface Entry {
  readonly width: number;
  /** From its left end, around the height `y`. */
  draw(x: number, y: number): void;
}

const [rowHeight, gap, textSize] = [32, 14, 12];

/** The colour bar and the marks of some graphs, in as many centred rows as `width` needs. */
export function graphKey(ctx: CanvasContext, graphs: readonly Graph[], width: number) {
  const scale = arrivalScale(graphs);
  ctx.font = font(textSize);
  const entries = [...(scale ? [colourBar(ctx, scale)] : []), ...marksOf(graphs).map((mark) => markEntry(ctx, mark))];
  const widthOf = (row: readonly Entry[]) => sum(row.map((entry) => entry.width + gap)) - gap;
  const rows: Entry[][] = [];
  for (const entry of entries) {
    const last = rows.at(-1);
    if (last !== undefined && widthOf([...last, entry]) <= width) last.push(entry);
    else rows.push([entry]);
  }
  const draw = (left: number, top: number) => {
    for (const [index, row] of rows.entries()) {
      let x = left + (width - widthOf(row)) / 2;
      for (const entry of row) {
        ctx.save();
        Object.assign(ctx, { font: font(textSize), textBaseline: "middle", textAlign: "left", fillStyle: colours.ink });
        entry.draw(x, top + index * rowHeight + 9);
        ctx.restore();
        x += entry.width + gap;
      }
    }
  };
  return { height: rows.length * rowHeight, draw };
}

function marksOf(graphs: readonly Graph[]): Curve[] {
  const states = new Set<string | undefined>(graphs.flatMap(({ nodes }) => nodes.map(({ state }) => state)));
  const dots = Object.entries(nodeMarks)
    .filter(([state]) => states.has(state))
    .map(([label, { colour, style, isHollow }]): Curve => {
      const look = { colour, shape: { style, turn: 0 } };
      return { label, points: [], kind: "dots", look, ...(isHollow && { caveat: label }) };
    });
  const line = (label: string, colour: string, dash: readonly number[] = []): Curve => ({
    label,
    points: [],
    kind: "line",
    look: { colour, dash },
  });
  const cutLabel = graphs.some(({ oneWay }) => oneWay) ? "cut link (arrow: cut only that way)" : "cut link";
  const hasPath = graphs.some(({ path }) => path.length > 0);
  const hasLinks = graphs.some((graph) => workingLinks(graph).length > 0);
  return [
    ...dots,
    ...(hasPath ? [line("path", linkColours.path)] : []),
    ...(hasLinks ? [line(hasPath ? "other link" : "link", linkColours.other)] : []),
    ...(graphs.some(({ cut }) => cut) ? [line(cutLabel, linkColours.cut, cutDash)] : []),
  ];
}

function markEntry(ctx: CanvasContext, mark: Curve): Entry {
  const symbol = mark.kind === "dots" ? 14 : keyWidth;
  return {
    width: symbol + 4 + ctx.measureText(mark.label).width,
    draw(x, y) {
      ctx.fillText(mark.label, x + symbol + 4, y);
      drawKey(ctx, mark, { x: x + symbol - keyWidth, y });
    },
  };
}

function colourBar(ctx: CanvasContext, { isLogarithmic, ticks, position }: ArrivalScale): Entry {
  const title = isLogarithmic ? "arrival (log scale)" : "arrival";
  const [start, length, step] = [ctx.measureText(title).width + 10, 220, 4];
  return {
    width: start + length + 14,
    draw(x, y) {
      ctx.fillText(title, x, y);
      ctx.font = font(10);
      ctx.textAlign = "center";
      for (const tick of ticks) {
        const at = x + start + length * position(tick);
        ctx.fillRect(at - 0.5, y, 1, 8);
        ctx.fillText(formatDuration(tick), at, y + 15);
      }
      for (let at = 0; at < length; at += step) {
        ctx.fillStyle = rampColour(at / (length - step));
        // Overlapping, since adjacent rectangles leave seams.
        ctx.fillRect(x + start + at, y - 5, Math.min(2 * step, length - at), 10);
      }
    },
  };
}
