import { second, type Time } from "../../../kernel/time.ts";
import { openConnections } from "../../../measure/members/open-connections.ts";
import { followLiveness } from "../../../measure/world/liveness.ts";
import { hasMemberLists } from "../../../scenario/cockroach/library-nodes.ts";
import { Membership } from "../../../simulation/membership.ts";
import type { ContentOptions, Exporter } from "./export.ts";

/** Virtual time 0, in seconds since 1970: the moment from which the protocol's own time stamps count. */
const start = 1_530_000_000;

interface Family {
  readonly name: string;
  readonly type: "counter" | "gauge";
  readonly help: string;
  /** The label by which its values are told apart; null for a single value. */
  readonly label: string | null;
  readonly read: () => Iterable<readonly [string, number]>;
  /** Lines by label value: OpenMetrics wants each series in one piece. */
  readonly series: Map<string, string[]>;
}

function gauge(name: string, help: string, read: () => number): Family {
  return { name, type: "gauge", help, label: null, read: () => [["", read()]], series: new Map() };
}

function counter(name: string, help: string, read: () => number): Family {
  return { ...gauge(name, help, read), type: "counter" };
}

function counterBy(label: string, name: string, help: string, counts: ReadonlyMap<string, number>): Family {
  return { name, type: "counter", help, label, read: () => counts, series: new Map() };
}

/**
 * Samples of the whole cluster for each second of virtual time, as OpenMetrics text.
 * `promtool tsdb create-blocks-from openmetrics` makes a Prometheus data folder of it. The format wants all samples of
 * a metric in one place, so they are kept until the end: a few bytes a second.
 */
export function openMetricsExporter({ scenario, driver, from, to, write }: ContentOptions): Exporter {
  const membership = new Membership(scenario.cluster.nodes.length, hasMemberLists(scenario));
  const messages = new Map<string, number>();
  const bytes = new Map<string, number>();
  const wire = new Map<string, number>();
  const { hasOverlay, metrics } = driver;
  const { descriptors } = scenario.cluster;
  const views = new Map(["alive", "suspect", "dead", "left"].map((state) => [state, 0]));
  const counters = new Map(Object.entries(metrics).flatMap(([name, { peak }]) => (peak ? [] : [[name, 0]])));
  const infos = { received: 0, fresh: 0 };
  const connections = openConnections();
  let faults = 0;
  const add = (counts: Map<string, number>, name: string, count: number) =>
    counts.set(name, (counts.get(name) ?? 0) + count);

  const all = [
    gauge("nodes_up", "Nodes that are up.", () => membership.live),
    gauge("connections", "Gossip connections between nodes.", () => connections.all().length),
    gauge(
      "membership_known_ratio",
      "Share of all pairs of live nodes of which the first knows the second.",
      () => membership.share,
    ),
    gauge("faults_active", "Faults that are active.", () => faults),
    counterBy("kind", "messages", "Gossip messages sent.", messages),
    counterBy("component", "message_bytes", "Bytes of gossip messages, by what they are for.", bytes),
    counterBy("component", "wire_bytes", "Bytes on the wire, by what they are for.", wire),
    counter("infos_received", "Infos that nodes received.", () => infos.received),
    counter("infos_fresh", "Infos received that were fresh.", () => infos.fresh),
    counterBy("state", "view_changes", "Changes of a node's view of a peer.", views),
    counterBy("name", "protocol_events", "The protocol's own counters.", counters),
  ];
  const lacked = [
    ...(hasOverlay ? [] : ["connections"]),
    ...(hasOverlay || descriptors ? [] : ["membership_known_ratio"]),
    ...(!hasOverlay && descriptors ? [] : ["view_changes"]),
    ...(counters.size > 0 ? [] : ["protocol_events"]),
  ];
  const families = all.filter(({ name }) => !lacked.includes(name));
  let next: Time = Math.ceil(from / second) * second;

  const sample = () => {
    for (const { name, type, label, read, series } of families) {
      for (const [value, count] of read()) {
        const labels = label === null ? "" : `{${label}="${value}"}`;
        const line = `gossipsim_${name}${type === "counter" ? "_total" : ""}${labels} ${count} ${start + next / second}\n`;
        series.getOrInsert(value, []).push(line);
      }
    }
  };
  /** A sample includes all that happens at its moment, as in series.csv. */
  const catchUp = (time: Time) => {
    for (; next < time && next < to; next += second) {
      membership.advance(next);
      sample();
    }
  };

  const liveness = followLiveness(
    (time, node, isLive) => {
      catchUp(time);
      membership.setLive(time, node, isLive);
    },
    (time, node) => {
      catchUp(time);
      connections.nodeDown(time, node);
      membership.forget(node);
    },
  );
  return {
    ...liveness,
    nodeUp(time, node, ...rest) {
      liveness.nodeUp(time, node);
      connections.nodeUp(time, node, ...rest);
    },
    startsOver(time) {
      catchUp(time);
      membership.startsOver(time);
    },
    stored(time, node, info) {
      catchUp(time);
      membership.stored(time, node, info);
    },
    viewChanged(time, node, peer, state) {
      catchUp(time);
      membership.viewChanged(time, node, peer, state);
      if (peer !== node) add(views, state, 1);
    },
    memberChanged(time, node, peer, state) {
      catchUp(time);
      membership.memberChanged(time, node, peer, state);
    },
    counted(time, _, name, amount) {
      catchUp(time);
      if (counters.has(name)) add(counters, name, amount);
    },
    combined(time, _, received, fresh) {
      catchUp(time);
      infos.received += received;
      infos.fresh += fresh;
    },
    borrowsMessages: true,
    messageSent(time, _, { kind, lengths }) {
      catchUp(time);
      add(messages, kind, 1);
      for (const [component, length] of Object.entries(lengths)) add(bytes, component, length);
    },
    wireMessage(time, _, { messageBytes, compression, framing, tls, headers }) {
      catchUp(time);
      for (const [component, count] of Object.entries({ protobuf: messageBytes + compression, framing, tls, headers }))
        add(wire, component, count);
    },
    // Acknowledgements are reported late, but within a second.
    wireControl: (_time, _, component, count) => void add(wire, component, count),
    connection(time, node, event) {
      catchUp(time);
      connections.connection(time, node, event);
    },
    messageReceived(time, ...rest) {
      catchUp(time);
      connections.messageReceived(time, ...rest);
    },
    fault(time, _, active) {
      catchUp(time);
      faults += active ? 1 : -1;
    },
    ended: (time) => catchUp(time + 1),
    finish() {
      for (const { name, type, help, series } of families) {
        write(`# HELP gossipsim_${name} ${help}\n# TYPE gossipsim_${name} ${type}\n`);
        for (const lines of series.values()) write(lines.join(""));
      }
      write("# EOF\n");
    },
  };
}
