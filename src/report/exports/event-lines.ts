import type { Time } from "../../kernel/time.ts";
import { faultWords } from "../../measure/fault-words.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { TracedInfo, TracedMessage } from "../../simulation/traced.ts";
import type { EventLine } from "./event-schema.ts";
import type { ExportOptions } from "./export.ts";

/** Reports everything that happens from `from` on and before `to`, as event-schema.ts describes it. */
export function eventLines(
  { scenario, from, to }: Omit<ExportOptions, "notes">,
  report: (time: Time, line: EventLine) => void,
): Probe {
  const format = faultWords(scenario);
  const add = (time: Time, line: EventLine) => {
    if (time >= from && time < to) report(time, line);
  };
  return {
    nodeUp: (time, node) => add(time, { event: "up", node }),
    nodeDown: (time, node) => add(time, { event: "down", node }),
    paused: (time, node) => add(time, { event: "paused", node }),
    resumed: (time, node) => add(time, { event: "resumed", node }),
    stored(time, node, info) {
      const from = info.peerId;
      if (from === 0) add(time, { event: "published", node, ...infoFields(info) });
      else add(time, { event: "stored", node, ...infoFields(info), from });
    },
    refused: (time, node, key) => add(time, { event: "outdated", node, key }),
    messageSent: (time, node, message, to) => add(time, { event: "sent", node, to, ...messageFields(message) }),
    messageReceived: (time, node, message, from) =>
      add(time, { event: "received", node, from, ...messageFields(message) }),
    connection(time, node, event) {
      const { type, ...details } = event;
      add(time, { event: "connection", node, type, ...details });
    },
    viewChanged: (time, node, peerId, state) => add(time, { event: "view", node, peerId, type: state }),
    fault: (time, effect, active) => add(time, { event: "fault", what: format(effect), active }),
    ended: (time) => add(Math.min(time, to - 1), { event: "ended" }),
  };
}

function infoFields({ key, nodeId, hops, length }: TracedInfo) {
  return { key, origin: nodeId, hops, bytes: length };
}

function messageFields({ kind, length, lengths, stampCount, infoCount }: TracedMessage) {
  return {
    kind,
    bytes: length,
    infoBytes: lengths.infos,
    stampBytes: lengths.stamps,
    stamps: stampCount,
    infos: infoCount,
  };
}
