import type { Selection } from "../../../runner/threads/simulator.ts";
import { wildcard } from "../../../scenario/wildcard.ts";
import type { Exporter } from "./export.ts";

/** Passes on only the selected events. Faults and the end of the run are always passed on. */
export function narrowed(exporter: Exporter, { nodes, keys }: Selection): Exporter {
  if (nodes === null && keys.length === 0) return exporter;
  const wanted = new Set(nodes);
  const fits = keys.map(wildcard);
  const isAt = (...ids: readonly number[]) => nodes === null || ids.some((id) => wanted.has(id));
  const isAbout = (key: string) => fits.length === 0 || fits.some((isFitting) => isFitting(key));
  const carries = ({ delta }: { readonly delta: readonly { readonly key: string }[] }) =>
    fits.length === 0 || delta.some(({ key }) => isAbout(key));
  const { nodeUp, nodeDown, paused, resumed, stored, refused, messageSent, messageReceived, connection, packetSent } =
    exporter;
  return {
    ...exporter,
    ...(nodeUp && { nodeUp: (time, node, ...state) => void (isAt(node) && nodeUp(time, node, ...state)) }),
    ...(nodeDown && { nodeDown: (time, node) => void (isAt(node) && nodeDown(time, node)) }),
    ...(paused && { paused: (time, node) => void (isAt(node) && paused(time, node)) }),
    ...(resumed && { resumed: (time, node) => void (isAt(node) && resumed(time, node)) }),
    ...(stored && { stored: (time, node, info) => void (isAt(node) && isAbout(info.key) && stored(time, node, info)) }),
    ...(refused && { refused: (time, node, key) => void (isAt(node) && isAbout(key) && refused(time, node, key)) }),
    ...(messageSent && {
      messageSent: (time, node, message, to, end) =>
        void (isAt(node, to) && carries(message) && messageSent(time, node, message, to, end)),
    }),
    ...(messageReceived && {
      messageReceived: (time, node, message, from, end) =>
        void (isAt(node, from) && carries(message) && messageReceived(time, node, message, from, end)),
    }),
    ...(connection && { connection: (time, node, event) => void (isAt(node) && connection(time, node, event)) }),
    ...(packetSent && {
      packetSent: (time, link, content, bytes) =>
        void (isAt(link.from.id, link.to.id) && packetSent(time, link, content, bytes)),
    }),
  };
}
