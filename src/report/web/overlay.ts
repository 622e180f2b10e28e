import { second } from "../../kernel/time.ts";
import { visibleText } from "../safe-text.ts";
import { fitCanvas, make, setText } from "./dom.ts";
import { fitPlaces, type Layout, layoutNodes, maxNamedSites } from "./layout.ts";
import { type LinkPhase, type LinksByPhase, linksAt } from "./link-phases.ts";
import { colourNodes, type NodeLook } from "./node-colours.ts";
import { firstSteps, pathLayout } from "./path-layout.ts";
import type { RecordedConnection, RunModel, Version } from "./run-model.ts";
import { type NodePoint, shapePlaces } from "./shape-layout.ts";
import type { ViewStore } from "./store.ts";
import { theme } from "./theme.ts";
import { afterglow, speedOf, type View } from "./view.ts";
import { zoneLabels } from "./zone-layout.ts";

type Context = CanvasRenderingContext2D;

/** The picture of the cluster at the view's moment. */
export class Overlay {
  readonly canvas: HTMLCanvasElement;
  readonly #run: RunModel;
  readonly #store: ViewStore;
  #layout: Layout | null = null;
  /** Null where nodes are drawn by site. */
  readonly #places: readonly NodePoint[] | null;
  #size = "";
  /** The update along whose path the nodes are arranged, if any. */
  #arrangedBy: Version | null = null;
  #steps: readonly Line[] = [];
  #links: readonly RecordedConnection[] = [];
  readonly #openLinks = new OpenLinks();
  /** The run that this one is compared with. */
  readonly #other: RunModel | null;

  /** `hint` tells what is under the pointer. */
  constructor(canvas: HTMLCanvasElement, hint: HTMLElement, run: RunModel, store: ViewStore, other: RunModel | null) {
    this.canvas = canvas;
    this.#run = run;
    this.#store = store;
    this.#other = other;
    const { fixedOverlay, header } = run;
    this.#places = fixedOverlay === null || header.sites.length > 1 ? null : shapePlaces(fixedOverlay, header.nodes);
    canvas.addEventListener("click", ({ offsetX, offsetY }) => this.#select(offsetX, offsetY));
    canvas.addEventListener("pointermove", ({ offsetX, offsetY }) => {
      const words = this.#wordsAt(offsetX, offsetY);
      canvas.style.cursor = words === null ? "default" : "pointer";
      hint.hidden = words === null;
      setText(hint, words ?? "");
      hint.style.left = `${Math.max(60, Math.min(canvas.clientWidth - 60, offsetX))}px`;
      hint.style.top = `${offsetY}px`;
    });
    canvas.addEventListener("pointerleave", () => {
      hint.hidden = true;
    });
  }

  /** Returns the connections that it shows. */
  draw(view: View): LinksByPhase {
    const { context, width, height } = fitCanvas(this.canvas);
    const links = linksAt(this.#run, view.time, afterglow(view));
    this.#links = [...links.values()].flat();
    if (width === 0) return links;
    // On paper the page is light, and the picture stays what it was.
    context.fillStyle = theme().surface;
    context.fillRect(0, 0, width, height);
    const layout = this.#layoutFor(width, height, view.isByPath ? versionWithPath(this.#run, view) : null);
    const look = colourNodes(this.#run, view, this.#other);
    if (this.#arrangedBy !== null) {
      // Other connections would cross the tree, so only those of the selection are shown.
      this.#links = drawSelectedLinks(context, layout, links, view);
      strokeLinks(context, layout, this.#steps, { colour: theme().line, width: 1 });
      drawTree(context, layout, look.tree ?? [], view);
      drawNodes(context, layout, look, view);
      markOrigin(context, layout, this.#arrangedBy.origin);
      return links;
    }
    drawSites(context, layout);
    if (!this.#run.hasOverlay) drawWithoutConnections(context, layout, this.#run, view);
    this.#openLinks.draw(context, layout, links.get("open") ?? [], look.tree !== null);
    drawLinks(context, layout, links, look.tree !== null);
    drawSelectedLinks(context, layout, links, view);
    if (this.#other !== null) drawDifferentLinks(context, layout, links, linksAt(this.#other, view.time, 0));
    if (look.tree !== null) drawTree(context, layout, look.tree, view);
    drawNodes(context, layout, look, view);
    nameSites(context, layout);
    if (this.#other !== null) this.#markDifferentNodes(context, layout, this.#other, view);
    return links;
  }

  #markDifferentNodes(context: Context, layout: Layout, other: RunModel, { time }: View): void {
    context.strokeStyle = theme().difference;
    context.lineWidth = 2;
    for (let node = 1; node < layout.x.length; node++) {
      const isSame =
        this.#run.stateOf(node, time) === other.stateOf(node, time) &&
        this.#run.knownBy(node, time) === other.knownBy(node, time);
      if (!isSame) strokeCircle(context, layout.x[node] ?? 0, layout.y[node] ?? 0, layout.nodeRadius + 3);
    }
  }

  #wordsAt(x: number, y: number): string | null {
    const node = this.#nodeAt(x, y);
    if (node === null) return this.#linkAt(x, y)?.join(" → ") ?? null;
    const { sites } = this.#run.header;
    const site = sites.length > 1 ? `, ${sites[this.#run.column("nodeSite")[node - 1] ?? 0]}` : "";
    return `node ${node}${site}`;
  }

  #nodeAt(x: number, y: number): number | null {
    const layout = this.#layout;
    if (layout === null) return null;
    let best: number | null = null;
    let nearest = Math.max(10, layout.nodeRadius + 4);
    for (let node = 1; node < layout.x.length; node++) {
      const distance = Math.hypot((layout.x[node] ?? 0) - x, (layout.y[node] ?? 0) - y);
      if (distance < nearest) [best, nearest] = [node, distance];
    }
    return best;
  }

  #linkAt(x: number, y: number): readonly [number, number] | null {
    const layout = this.#layout;
    if (layout === null) return null;
    let best: readonly [number, number] | null = null;
    let nearest = 5;
    for (const link of this.#links) {
      const distance = distanceToLine(layout, link, x, y);
      if (distance < nearest) [best, nearest] = [[link.client, link.server], distance];
    }
    return best;
  }

  #select(x: number, y: number): void {
    const node = this.#nodeAt(x, y);
    // The playground takes this click to crash the node.
    const click = new CustomEvent("nodeclick", { detail: node, bubbles: true, cancelable: true });
    if (node !== null && !this.canvas.dispatchEvent(click)) return;
    this.#store.update(node === null ? { node: null, link: this.#linkAt(x, y) } : { node, link: null });
  }

  #layoutFor(width: number, height: number, version: Version | null): Layout {
    const size = `${width}x${height}`;
    if (this.#layout === null || this.#size !== size || this.#arrangedBy !== version) {
      const steps = version === null ? [] : firstSteps(this.#run.arrivalsOf(version));
      this.#size = size;
      this.#arrangedBy = version;
      this.#steps = steps.map(({ from, node }) => ({ client: from, server: node }));
      if (version !== null) this.#layout = pathLayout(steps, this.#run.header.nodes, width, height);
      else if (this.#places !== null) this.#layout = fitPlaces(this.#places, width, height);
      else
        this.#layout = layoutNodes({
          width,
          height,
          siteNames: this.#run.header.sites,
          siteRegions: this.#run.header.siteRegions,
          siteX: this.#run.column("siteX"),
          siteY: this.#run.column("siteY"),
          nodeSite: this.#run.column("nodeSite"),
        });
    }
    return this.#layout;
  }
}

/**
 * The open connections, drawn anew only when they have changed: there are hundreds, and mostly they are those of the
 * frame before.
 */
class OpenLinks {
  readonly #canvas = make("canvas");
  #drawn: readonly Line[] = [];
  #look = "";
  #layout: Layout | null = null;

  draw(context: Context, layout: Layout, links: readonly RecordedConnection[], isDimmed: boolean): void {
    const { width, height } = context.canvas;
    const colour = colourOfPhase("open");
    const alpha = (isDimmed && links.length > 200 ? 0.35 : 1) * (links.length > 500 ? 0.3 : 0.5);
    const look = `${width} ${height} ${colour} ${alpha} ${isDimmed}`;
    const isSame =
      look === this.#look &&
      layout === this.#layout &&
      links.length === this.#drawn.length &&
      links.every((link, index) => link === this.#drawn[index]);
    if (!isSame) {
      [this.#look, this.#layout, this.#drawn] = [look, layout, links];
      // Setting the size also clears the canvas.
      [this.#canvas.width, this.#canvas.height] = [width, height];
      const layer = this.#canvas.getContext("2d");
      if (layer === null) return;
      layer.setTransform(context.getTransform());
      layer.globalAlpha = alpha;
      strokeLinks(layer, layout, links, { colour, width: 1 });
      // Beside the path of an update, arrows to servers would be taken for a part of it.
      if (!isDimmed) fillArrows(layer, layout, links);
    }
    context.save();
    context.resetTransform();
    context.drawImage(this.#canvas, 0, 0);
    context.restore();
  }
}

function distanceToLine({ x, y }: Layout, { client, server }: RecordedConnection, px: number, py: number): number {
  const [ax, ay, bx, by] = [x[client] ?? 0, y[client] ?? 0, x[server] ?? 0, y[server] ?? 0];
  const length = (bx - ax) ** 2 + (by - ay) ** 2;
  const along = length === 0 ? 0 : Math.max(0, Math.min(1, ((px - ax) * (bx - ax) + (py - ay) * (by - ay)) / length));
  return Math.hypot(ax + along * (bx - ax) - px, ay + along * (by - ay) - py);
}

function drawSites(context: Context, { sites, regions = [] }: Layout): void {
  if (sites.length === 1 || (regions.length || sites.length) > maxNamedSites) return;
  context.lineWidth = 1;
  context.strokeStyle = theme().line;
  for (const { x, y, radius } of [...regions, ...sites]) strokeCircle(context, x, y, radius);
}

function strokeCircle(context: Context, x: number, y: number, radius: number): void {
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.stroke();
}

/** Above the connections, with a halo: names must stay readable. */
function nameSites(context: Context, { sites, regions }: Layout): void {
  if (sites.length === 1 || (regions ?? sites).length > maxNamedSites) return;
  const { ink, surface } = theme();
  context.font = "600 12px system-ui, sans-serif";
  context.textAlign = "center";
  context.lineWidth = 4;
  context.lineJoin = "round";
  context.strokeStyle = surface;
  context.fillStyle = ink;
  const above = (regions ?? sites).map(({ x, y, radius, name }) => ({ x, y: y - radius - 5, name }));
  const inside = zoneLabels(sites, regions).map((label) => ({ ...label, y: label.y + 4 }));
  for (const { x, y, name } of [...above, ...inside]) {
    context.strokeText(visibleText(name), x, y);
    context.fillText(visibleText(name), x, y);
  }
}

type Line = Pick<RecordedConnection, "client" | "server">;

/** Each with its colour and dashes, from the least to the most important; `fades` after its end. */
const phases: readonly { phase: LinkPhase; dash: readonly number[]; width: number; alpha: number }[] = [
  { phase: "closed", dash: [1, 3], width: 1, alpha: 0.6 },
  { phase: "failed", dash: [1, 3], width: 1, alpha: 0.8 },
  { phase: "opening", dash: [5, 3], width: 1.2, alpha: 0.9 },
  { phase: "forwarded", dash: [9, 3], width: 1.4, alpha: 0.95 },
  { phase: "cut", dash: [2, 5], width: 1.4, alpha: 0.9 },
  { phase: "culled", dash: [6, 2, 1, 2], width: 1.6, alpha: 1 },
  { phase: "refused", dash: [2, 2], width: 1.6, alpha: 0.9 },
];

function colourOfPhase(phase: LinkPhase): string {
  const { open, forwarded, refused, culled, cut, muted } = theme();
  const colours = { open, opening: open, forwarded, refused, culled, cut, closed: muted, failed: muted };
  return colours[phase];
}

/** With more dashed lines than this, they cannot be distinguished. */
const maxDashed = 100;
/** Browsers without a graphics card take four times as long for dashes that are wider than a pixel. */
const maxWide = 20;

/** All but the open connections, which have a layer of their own. */
function drawLinks(context: Context, layout: Layout, byPhase: LinksByPhase, isDimmed: boolean): void {
  for (const { phase, dash, width, alpha } of phases) {
    const shown = byPhase.get(phase) ?? [];
    context.globalAlpha = alpha * (isDimmed && phase !== "cut" ? 0.35 : 1);
    context.setLineDash(shown.length <= maxDashed ? [...dash] : []);
    strokeLinks(context, layout, shown, { colour: colourOfPhase(phase), width: shown.length <= maxWide ? width : 1 });
    context.setLineDash([]);
    if (!isDimmed) fillArrows(context, layout, shown);
  }
  context.globalAlpha = 1;
}

/** Returns the selected connection, or those of the selected node. */
function drawSelectedLinks(
  context: Context,
  layout: Layout,
  byPhase: LinksByPhase,
  { node, link }: View,
): RecordedConnection[] {
  if (node === null && link === null) return [];
  const isSelected = ({ client, server }: RecordedConnection) =>
    link !== null ? client === link[0] && server === link[1] : client === node || server === node;
  const selected = [...byPhase.values()].flat().filter(isSelected);
  // A grey band leaves the look of each connection as it is, and cannot be taken for the path of an update.
  context.globalAlpha = 0.25;
  strokeLinks(context, layout, selected, { colour: theme().muted, width: 7 });
  context.globalAlpha = 1;
  return selected;
}

/** More lines of messages than this only darken the picture. */
const maxMessageLines = 1500;

/** For a protocol without lasting connections: its fixed overlay, and who is sending to whom. */
function drawWithoutConnections(context: Context, layout: Layout, run: RunModel, view: View): void {
  const isBlocked = run.cutsAt(view.time);
  const isCut = ({ client, server }: Line) =>
    isBlocked(client, server) || [client, server].some((node) => run.stateOf(node, view.time) !== "up");
  const draw = (lines: readonly Line[], colour: string) => {
    context.globalAlpha = lines.length > 300 ? 0.25 : 0.6;
    const working = lines.filter((line) => !isCut(line));
    strokeLinks(context, layout, working, { colour, width: 1 });
    context.setLineDash([2, 4]);
    strokeLinks(context, layout, lines.filter(isCut), { colour: theme().cut, width: 1 });
    context.setLineDash([]);
  };
  draw(run.fixedOverlay?.connections.map(([client, server]) => ({ client, server })) ?? [], theme().open);
  if (showsMessages(run, view)) {
    const pairs = run
      .pairsAt(view.time, Math.min(second, speedOf(view)))
      .filter(({ client, server }) => view.node === null || client === view.node || server === view.node);
    draw(
      pairs.filter((_, index) => index % Math.ceil(pairs.length / maxMessageLines) === 0),
      theme().culled,
    );
  }
  context.globalAlpha = 1;
}

/** Messages give way to the paths of a followed key, if its protocol reports them. */
export function showsMessages(run: RunModel, view: View): boolean {
  return !run.hasOverlay && versionWithPath(run, view) === null;
}

/** The followed update; null if there is none, or it has no known path. */
export function versionWithPath(run: RunModel, view: View): Version | null {
  const version = run.followed(view);
  return version !== null && firstSteps(run.arrivalsOf(version)).length > 0 ? version : null;
}

/** Open connections that the other run does not have at that moment. */
function drawDifferentLinks(context: Context, layout: Layout, links: LinksByPhase, others: LinksByPhase): void {
  const name = ({ client, server }: RecordedConnection) => client * 1e6 + server;
  const common = new Set((others.get("open") ?? []).map(name));
  const different = (links.get("open") ?? []).filter((link) => !common.has(name(link)));
  strokeLinks(context, layout, different, { colour: theme().difference, width: 1.8 });
}

/** Draws lines, and sets the colour of what is filled next to theirs. */
function strokeLinks(
  context: Context,
  { x, y }: Layout,
  links: readonly Line[],
  { colour, width }: { readonly colour: string; readonly width: number },
): void {
  context.strokeStyle = context.fillStyle = colour;
  context.lineWidth = width;
  // Browsers without a graphics card draw many thin lines fastest as one path, and many wide ones by far fastest one by
  // one.
  const isOnePath = width === 1;
  context.beginPath();
  for (const { client, server } of links) {
    if (!isOnePath) context.beginPath();
    context.moveTo(x[client] ?? 0, y[client] ?? 0);
    context.lineTo(x[server] ?? 0, y[server] ?? 0);
    if (!isOnePath) context.stroke();
  }
  if (isOnePath) context.stroke();
}

/** Two thirds of the way to the server, where arrows of different clients do not meet. */
function fillArrows(context: Context, { x, y, nodeRadius }: Layout, links: readonly Line[], scale = 1): void {
  const size = scale * Math.max(2.2, Math.min(4.5, nodeRadius));
  for (const { client, server } of links) {
    const [ax, ay, bx, by] = [x[client] ?? 0, y[client] ?? 0, x[server] ?? 0, y[server] ?? 0];
    const length = Math.hypot(bx - ax, by - ay);
    if (length < 3 * nodeRadius) continue;
    const [ux, uy] = [((bx - ax) / length) * size, ((by - ay) / length) * size];
    const [px, py] = [ax + (bx - ax) * 0.66, ay + (by - ay) * 0.66];
    context.beginPath();
    context.moveTo(px + ux, py + uy);
    context.lineTo(px - ux - uy * 0.7, py - uy + ux * 0.7);
    context.lineTo(px - ux + uy * 0.7, py - uy - ux * 0.7);
    context.fill();
  }
}

/** The way that an info took, its latest steps bold. */
function drawTree(context: Context, layout: Layout, tree: NonNullable<NodeLook["tree"]>, view: View): void {
  // A spread is often over within one afterglow, and would be bold as a whole.
  const glow = Math.min(afterglow(view), (view.time - (tree[0]?.time ?? 0)) / 5 + 1);
  const fresh = tree.filter(({ time }) => time + glow > view.time);
  const settled = tree.filter(({ time }) => time + glow <= view.time);
  for (const { steps, width, alpha } of [
    { steps: settled, width: 1.2, alpha: 0.7 },
    { steps: fresh, width: 2.6, alpha: 1 },
  ]) {
    const lines = steps.map(({ from, node }) => ({ client: from, server: node }));
    context.globalAlpha = alpha;
    strokeLinks(context, layout, lines, { colour: theme().accent, width });
    fillArrows(context, layout, lines, 1.2);
  }
  context.globalAlpha = 1;
}

function markOrigin(context: Context, { x, y, nodeRadius }: Layout, origin: number): void {
  context.strokeStyle = theme().refused;
  context.lineWidth = 3;
  strokeCircle(context, x[origin] ?? 0, y[origin] ?? 0, nodeRadius + 4);
}

function drawNodes(context: Context, layout: Layout, look: NodeLook, view: View): void {
  const { x, y, nodeRadius } = layout;
  const { ink, muted, surface, accent } = theme();
  const count = x.length - 1;
  const isLabelled = nodeRadius >= 7;
  context.textAlign = "center";
  context.textBaseline = "middle";
  context.font = `600 ${Math.round(nodeRadius * 1.05)}px system-ui, sans-serif`;
  for (let node = 1; node <= count; node++) {
    const [px, py] = [x[node] ?? 0, y[node] ?? 0];
    const state = look.states[node];
    const fill = look.fills[node] ?? null;
    context.beginPath();
    context.arc(px, py, nodeRadius, 0, 2 * Math.PI);
    context.fillStyle = state === "down" || fill === null ? surface : fill.colour;
    context.fill();
    context.lineWidth = node === view.node ? 3 : 1;
    context.strokeStyle = node === view.node ? accent : state === "down" ? muted : ink;
    context.setLineDash(state === "down" ? [2, 2] : []);
    context.stroke();
    context.setLineDash([]);
    if (state === "paused") {
      context.fillStyle = ink;
      context.fillRect(px - nodeRadius * 0.45, py - nodeRadius * 0.5, nodeRadius * 0.3, nodeRadius);
      context.fillRect(px + nodeRadius * 0.15, py - nodeRadius * 0.5, nodeRadius * 0.3, nodeRadius);
    } else if (isLabelled && state !== "down") {
      context.fillStyle = fill?.isDark ? "#ffffff" : fill === null ? ink : "#111111";
      context.fillText(String(node), px, py + 0.5);
    }
  }
  context.textBaseline = "alphabetic";
}
