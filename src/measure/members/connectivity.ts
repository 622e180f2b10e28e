import type { Duration, Time } from "../../kernel/time.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { ConnectionsMeasurement } from "../measurements.ts";
import { followLiveness } from "../world/liveness.ts";
import { diameterOf } from "./diameter.ts";
import { isOpenAt, openConnections, type PastConnection } from "./open-connections.ts";

/** Measures the overlay network: its open connections, and how they were opened and closed. */
export function connectivityProbe(options: { nodes: number; bin: Duration }): Probe & {
  counts(): Omit<ConnectionsMeasurement, "overlay" | "series">;
  openAt(time: Time): PastConnection[];
  history(): PastConnection[];
  measurement(): ConnectionsMeasurement;
} {
  const { nodes, bin } = options;
  const counts = { opened: 0, refused: 0, forwarded: 0, duplicate: 0, culled: 0, tightened: 0, closed: 0, failed: 0 };
  const series: { time: Time; open: number }[] = [];
  const closed: PastConnection[] = [];
  let open = 0;
  const live = new Set<number>();

  /** Adds a point for each bin that ended before `time`, with the number of connections open at its end. */
  const catchUp = (time: Time) => {
    while (series.length * bin + bin < time) series.push({ time: series.length * bin + bin, open });
  };
  const connections = openConnections({
    opened(time) {
      catchUp(time);
      open++;
      counts.opened++;
    },
    released(time, { client, server, since }, end, why) {
      if (end !== "server") return;
      catchUp(time);
      open--;
      if (why === "refused" || why === "duplicate") counts.opened--;
      else closed.push({ client, server, since, until: time });
    },
  });

  const history = (): PastConnection[] => [...connections.all().map((one) => ({ ...one, until: Infinity })), ...closed];

  const liveness = followLiveness(
    (_, node, isLive) => (isLive ? live.add(node) : live.delete(node)),
    connections.nodeDown,
  );

  return {
    borrowsMessages: true,
    ...liveness,
    messageReceived: connections.messageReceived,
    connection(time, node, event) {
      connections.connection(time, node, event);
      if (event.type === "dialled" && event.cause === "forward") counts.forwarded++;
      else if (event.type === "dialled" && event.cause === "tighten") counts.tightened++;
      else if (event.type === "hung-up") counts[event.peerId === 0 ? "failed" : "closed"]++;
      else if (event.type === "refused" || event.type === "duplicate" || event.type === "culled") counts[event.type]++;
    },
    nodeUp(time, node, ...rest) {
      liveness.nodeUp(time, node);
      connections.nodeUp(time, node, ...rest);
    },
    ended(time) {
      catchUp(time);
      series.push({ time, open });
    },
    counts: () => ({ ...counts }),
    history,
    openAt: (time) => history().filter((connection) => isOpenAt(connection, time)),
    measurement() {
      const edges = connections.all().map(({ client, server }) => [client, server] as const);
      return {
        ...counts,
        overlay: { edges, diameter: diameterAmong(live, edges), degrees: degreesOf(nodes, edges) },
        series,
      };
    },
  };
}

/** The diameter of the graph of live nodes, or for a large graph the longest shortest path found. */
function diameterAmong(live: ReadonlySet<number>, edges: readonly (readonly [number, number])[]): number | null {
  const numbers = new Map([...live].map((node, index) => [node, index + 1]));
  const between = edges.flatMap(([a, b]) => {
    const [from, to] = [numbers.get(a), numbers.get(b)];
    return from === undefined || to === undefined ? [] : [[from, to] as const];
  });
  return live.size === 0 ? null : (diameterOf(live.size, between)?.least ?? null);
}

function degreesOf(nodes: number, edges: readonly (readonly [number, number])[]): number[] {
  const degrees = new Array<number>(nodes).fill(0);
  for (const [a, b] of edges) {
    for (const node of [a, b]) degrees[node - 1] = (degrees[node - 1] ?? 0) + 1;
  }
  return degrees;
}
