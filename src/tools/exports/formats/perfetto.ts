import protobuf from "protobufjs/minimal.js";
import type { Time } from "../../../kernel/time.ts";
import { faultWords } from "../../../measure/faults/fault-words.ts";
import type { TracedMessage } from "../../../simulation/traced.ts";
import type { ContentOptions, Exporter } from "./export.ts";

const { Writer } = protobuf;
type Encode = (writer: protobuf.Writer) => void;

/** Values of Perfetto's TrackEvent.Type. */
const type = { begin: 1, end: 2, instant: 3 } as const;

/** Bytes that are written together. */
const chunk = 64 * 1024;

/**
 * A trace for ui.perfetto.dev: a track for each node with the time that its processor spends on messages, an arrow from
 * where a message is sent to where it is received, and a track of faults. Work that overlaps, as on several cores, goes
 * to further tracks below the node's. Field numbers are those of perfetto's `trace_packet.proto`, `track_event.proto`
 * and `track_descriptor.proto`.
 */
export function perfettoExporter({ scenario, from, to, write }: ContentOptions): Exporter {
  const { cluster, network } = scenario;
  const format = faultWords(scenario);
  const faultTrack = cluster.nodes.length + 1;
  let trace = Writer.create();
  const packet = (encode: Encode) => {
    message(trace, 1, (fields) => {
      // trusted_packet_sequence_id
      fields.uint32(tag(10, 0)).uint32(1);
      encode(fields);
    });
    if (trace.len < chunk) return;
    write(trace.finish());
    trace = Writer.create();
  };
  const describeTrack = (id: number, more: Encode) =>
    packet((fields) => message(fields, 60, (descriptor) => more(descriptor.uint32(tag(1, 0)).uint64(id))));
  const track = (id: number, name: string) =>
    describeTrack(id, (descriptor) => descriptor.uint32(tag(2, 2)).string(name).uint32(tag(12, 0)).int32(id));
  const event = (time: Time, track: number, kind: keyof typeof type, name = "", more: Encode = () => {}) => {
    if (time < from || time >= to) return;
    packet((fields) => {
      fields.uint32(tag(8, 0)).uint64(time);
      message(fields, 11, (details) => {
        details.uint32(tag(9, 0)).int32(type[kind]).uint32(tag(11, 0)).uint64(track);
        if (name !== "") details.uint32(tag(23, 2)).string(name);
        more(details);
      });
    });
  };

  // The root track, whose children are in the order of their ranks.
  describeTrack(0, (descriptor) => descriptor.uint32(tag(11, 0)).int32(3));
  for (const [index, { site }] of cluster.nodes.entries())
    track(index + 1, `node ${index + 1} (${network.sites[site]})`);
  track(faultTrack, "faults");

  /** Messages on their way: the arrow that leads to them, and since when a processor works on them. */
  const underWay = new Map<TracedMessage, { readonly flow: number; readonly sender: number; begun: Time }>();
  let flows = 0;
  /**
   * The tracks of each node, the first of which has the node's id. The viewer pairs each end with the latest begin, so
   * the slices of a track must not cross.
   */
  const lanesByNode = new Map<number, { readonly track: number; busyUntil: Time }[]>();
  let lastTrack = faultTrack;
  /** The first track that is free for a slice. Slices come in the order of their ends. */
  const freeTrack = (node: number, since: Time, until: Time): number => {
    const lanes = lanesByNode.getOrInsertComputed(node, () => [{ track: node, busyUntil: 0 }]);
    let lane = lanes.find(({ busyUntil }) => busyUntil <= since);
    if (lane === undefined) {
      lane = { track: ++lastTrack, busyUntil: 0 };
      lanes.push(lane);
      // name, parent_uuid
      describeTrack(lane.track, (descriptor) =>
        descriptor.uint32(tag(2, 2)).string("in parallel").uint32(tag(5, 0)).uint64(node),
      );
    }
    lane.busyUntil = until;
    return lane.track;
  };
  const slice = (node: number, message: TracedMessage, since: Time, until: Time, flow: Encode) => {
    if (until < from || since >= to) return;
    const lane = freeTrack(node, since, until);
    // A slice that crosses an end of the window is cut there, so that it keeps both its events.
    event(Math.max(since, from), lane, "begin", message.kind, (details) => {
      flow(details);
      annotate(details, "bytes", message.length);
      annotate(details, "infos", message.delta.length);
    });
    event(Math.min(until, to - 1), lane, "end");
  };

  return {
    messageSent(time, node, message) {
      underWay.set(message, { flow: ++flows, sender: node, begun: time });
    },
    messageReached(time, message, waypoint) {
      const way = underWay.get(message);
      if (way === undefined) return;
      if (waypoint === "begun") way.begun = time;
      // flow_ids
      else if (waypoint === "processed")
        slice(way.sender, message, way.begun, time, (details) => details.uint32(tag(47, 1)).fixed64(way.flow));
    },
    messageReceived(time, node, message) {
      const way = underWay.get(message);
      underWay.delete(message);
      // terminating_flow_ids
      if (way !== undefined)
        slice(node, message, way.begun, time, (details) => details.uint32(tag(48, 1)).fixed64(way.flow));
    },
    nodeUp: (time, node) => event(time, node, "instant", "up"),
    nodeDown: (time, node) => event(time, node, "instant", "down"),
    connection: (time, node, { type: kind }) => event(time, node, "instant", kind),
    viewChanged: (time, node, peer, state) => event(time, node, "instant", `sees ${peer} ${state}`),
    fault: (time, effect, isActive) =>
      event(time, faultTrack, "instant", `${isActive ? "" : "end of "}${format(effect)}`),
    finish: () => write(trace.finish()),
  };
}

function tag(field: number, wireType: 0 | 1 | 2): number {
  return (field << 3) | wireType;
}

function message(writer: protobuf.Writer, field: number, encode: Encode): void {
  writer.uint32(tag(field, 2)).fork();
  encode(writer);
  writer.ldelim();
}

/** A DebugAnnotation, which the viewer shows as an argument. */
function annotate(writer: protobuf.Writer, name: string, value: number): void {
  message(writer, 4, (annotation) => annotation.uint32(tag(10, 2)).string(name).uint32(tag(3, 0)).uint64(value));
}
