import { microsecond } from "../../kernel/time.ts";
import type { ColumnName } from "../../measure/recording/recording.ts";
import type { NodeState, RecordedArrival, RunModel, Version } from "./run-model.ts";
import { scaleSteps, theme } from "./theme.ts";
import type { NodeColour, View } from "./view.ts";

export interface Fill {
  readonly colour: string;
  /** Text on it is white. */
  readonly isDark: boolean;
}

/** What nodes look like at a moment, by node id. */
export interface NodeLook {
  readonly states: readonly (NodeState | undefined)[];
  /** Null: nothing to show. */
  readonly fills: readonly (Fill | null)[];
  /** The steps by which the followed key came; null when none is followed. */
  readonly tree: readonly RecordedArrival[] | null;
}

export const colourNames: Readonly<Record<NodeColour, string>> = {
  known: "live nodes known",
  traffic: "bytes sent per second",
  connections: "connections",
  busy: "processor busy",
  backlog: "processor backlog",
  site: "site",
  group: "group",
  release: "release",
};

/** The colourings that tell something about one of the runs. */
export function coloursOf(runs: readonly RunModel[]): NodeColour[] {
  return (Object.keys(colourNames) as NodeColour[]).filter((colour) =>
    runs.some(
      (run) => (colour !== "known" || run.header.hasMembership) && (categoriesOf(run, colour)?.length ?? 2) > 1,
    ),
  );
}

/** `other`: a run that is shown beside it, on the same scale. */
export function colourNodes(run: RunModel, view: View, other: RunModel | null): NodeLook {
  const states = [undefined, ...run.statesAt(view.time)];
  const followed = run.followed(view);
  if (followed !== null) return { states, ...follow(run, followed, view) };
  const values = nodeValues(run, view);
  const most = scaleEnd([run, other], view.colour);
  const isCategory = categoriesOf(run, view.colour) !== null;
  const fills = values.map((value) => (isCategory ? categoryFill(value) : scaleFill(value / most)));
  return { states, fills: [null, ...fills], tree: null };
}

/** The names of what has a colour each; null where a scale runs from little to much. */
export function categoriesOf({ header }: RunModel, colour: NodeColour): readonly string[] | null {
  if (colour === "site") return header.sites;
  if (colour === "group") return header.groups;
  return colour === "release" ? header.releases : null;
}

/** The value at the far end of the scale that runs share. */
export function scaleEnd(runs: readonly (RunModel | null)[], colour: NodeColour): number {
  return Math.max(...runs.map((run) => (run === null ? 0 : scaleEndOf(run, colour))));
}

function scaleEndOf(run: RunModel, colour: NodeColour): number {
  if (colour === "connections") return 10;
  if (colour === "traffic") return (highOf(run, "sentBytes") * 1e9) / run.header.frame;
  if (colour === "backlog") return highOf(run, "backlogUs") * microsecond;
  return 1;
}

/** By node id - 1. */
function nodeValues(run: RunModel, { colour, time }: View): number[] {
  const nodes = Array.from({ length: run.header.nodes }, (_, index) => index + 1);
  switch (colour) {
    case "known": {
      const live = Math.max(1, run.liveAt(time));
      return nodes.map((node) => run.knownBy(node, time) / live);
    }
    case "traffic":
      return nodes.map((node) => run.sendingRate(node, time));
    case "connections": {
      const degrees = new Array<number>(nodes.length).fill(0);
      for (const { client, server, opened, ended } of run.links) {
        if (opened > time || ended <= time) continue;
        degrees[client - 1] = (degrees[client - 1] ?? 0) + 1;
        degrees[server - 1] = (degrees[server - 1] ?? 0) + 1;
      }
      return degrees;
    }
    case "busy":
      return nodes.map((node) => run.busyShare(node, time));
    case "backlog":
      return nodes.map((node) => run.backlogOf(node, time));
    case "site":
      return [...run.column("nodeSite")];
    case "group":
      return [...run.column("nodeGroup")];
    case "release":
      return nodes.map((node) => run.releaseOf(node, time));
    default:
      return colour satisfies never;
  }
}

const highs = new WeakMap<RunModel, Map<ColumnName, number>>();

/** What few nodes exceed in few frames. */
function highOf(run: RunModel, name: ColumnName): number {
  const known = highs.get(run) ?? new Map<ColumnName, number>();
  highs.set(run, known);
  let high = known.get(name);
  if (high === undefined) {
    const sorted = run
      .column(name)
      .filter((value) => value > 0)
      .sort();
    high = Math.max(1, sorted[Math.floor(sorted.length * 0.98)] ?? 1);
    known.set(name, high);
  }
  return high;
}

/** Nodes that received the version are dark, those with an older one light, and those that skipped it in between. */
function follow(run: RunModel, followed: Version, { time }: View): Pick<NodeLook, "fills" | "tree"> {
  const fills: (Fill | null)[] = new Array<Fill | null>(run.header.nodes + 1).fill(null);
  const arrivals = run.arrivalsOf(followed, time);
  const receivers = new Set(arrivals.map(({ node }) => node));
  for (const version of run.versionsOf(run.header.keys[followed.key] ?? "")) {
    if (version.time > time || version.expires <= time) continue;
    for (const { node, time: arrived } of run.arrivalsOf(version))
      if (run.remembers(node, arrived, time))
        fills[node] = scaleFill(version.time < followed.time ? 0.25 : receivers.has(node) ? 1 : 0.5);
  }
  return { fills, tree: arrivals.filter(({ from }) => from > 0) };
}

function scaleFill(share: number): Fill {
  const step = Math.round(Math.max(0, Math.min(1, share)) * (scaleSteps - 1));
  const { scale, isDark } = theme();
  // The scale runs from light to dark in the light theme, and the other way in the dark one.
  return { colour: scale[step] ?? "gray", isDark: isDark ? step < scaleSteps * 0.4 : step > scaleSteps * 0.55 };
}

function categoryFill(index: number): Fill {
  const { series } = theme();
  return { colour: series[index % series.length] ?? "gray", isDark: false };
}
