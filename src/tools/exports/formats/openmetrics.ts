import { second, type Time } from "../../../kernel/time.ts";
import { openConnections } from "../../../measure/members/open-connections.ts";
import { followLiveness } from "../../../measure/world/liveness.ts";
import { hasMemberLists } from "../../../scenario/cockroach/library-nodes.ts";
import { Membership } from "../../../simulation/membership.ts";
import type { Probe } from "../../../simulation/trace.ts";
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
  const one = (read: () => number) => () => [["", read()] as const];

  const all: Family[] = [
    { name: "nodes_up", type: "gauge", help: "Nodes that are up.", label: null, read: one(() => membership.live) },
    {
      name: "connections",
      type: "gauge",
      help: "Gossip connections between nodes.",
      label: null,
      read: one(() => connections.all().length),
    },
    {
      name: "membership_known_ratio",
      type: "gauge",
      help: "Share of all pairs of live nodes of which the first knows the second.",
      label: null,
      read: one(() => membership.share),
    },
    { name: "faults_active", type: "gauge", help: "Faults that are active.", label: null, read: one(() => faults) },
    { name: "messages", type: "counter", help: "Gossip messages sent.", label: "kind", read: () => messages },
    {
      name: "message_bytes",
      type: "counter",
      help: "Bytes of gossip messages, by what they are for.",
      label: "component",
      read: () => bytes,
    },
    {
      name: "wire_bytes",
      type: "counter",
      help: "Bytes on the wire, by what they are for.",
      label: "component",
      read: () => wire,
    },
    {
      name: "infos_received",
      type: "counter",
      help: "Infos that nodes received.",
      label: null,
      read: one(() => infos.received),
    },
    {
      name: "infos_fresh",
      type: "counter",
      help: "Infos received that were fresh.",
      label: null,
      read: one(() => infos.fresh),
    },
    {
      name: "view_changes",
      type: "counter",
      help: "Changes of a node's view of a peer.",
      label: "state",
      read: () => views,
    },
    {
      name: "protocol_events",
      type: "counter",
      help: "The protocol's own counters.",
      label: "name",
      read: () => counters,
    },
  ];
  const lacked = [
    ...(hasOverlay ? [] : ["connections"]),
    ...(hasOverlay || descriptors ? [] : ["membership_known_ratio"]),
    ...(!hasOverlay && descriptors ? [] : ["view_changes"]),
    ...(counters.size > 0 ? [] : ["protocol_events"]),
  ];
  const families = all.filter(({ name }) => !lacked.includes(name));
  /** Lines by family and label value: OpenMetrics wants each series in one piece. */
  const series = families.map(() => new Map<string, string[]>());
  let next: Time = Math.ceil(from / second) * second;

  const sample = () => {
    for (const [index, { name, type, label, read }] of families.entries()) {
      for (const [value, count] of read()) {
        const labels = label === null ? "" : `{${label}="${value}"}`;
        const lines = series[index]?.get(value) ?? [];
        lines.push(
          `gossipsim_${name}${type === "counter" ? "_total" : ""}${labels} ${count} ${start + next / second}\n`,
        );
        series[index]?.set(value, lines);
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
  const probe: Probe = {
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
  };
  return {
    ...probe,
    finish() {
      for (const [index, { name, type, help }] of families.entries()) {
        write(`# HELP gossipsim_${name} ${help}\n# TYPE gossipsim_${name} ${type}\n`);
        for (const lines of series[index]?.values() ?? []) write(lines.join(""));
      }
      write("# EOF\n");
    },
  };
}
