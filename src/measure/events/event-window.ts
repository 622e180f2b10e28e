import { second, type Time } from "../../kernel/time.ts";
import { formatCount } from "../../kernel/units.ts";
import { countOf } from "../../kernel/words.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { RunOptions } from "../../simulation/run.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { OverlayEvent, TracedInfo, TracedMessage, TracedNode } from "../../simulation/traced.ts";
import { faultWords } from "../faults/fault-words.ts";
import { NumberLog } from "../stats/number-log.ts";
import { fingerprintEvents, Hash } from "./fingerprint.ts";

/** An inclusive range of a run's events, numbered from 1 in the order in which the fingerprint counts them. */
export interface EventWindow {
  readonly from: number;
  readonly to: number;
}

/** The events of a run in a window, or fewer if the run ended before. */
export interface ReplayedWindow {
  /** A digest of each event, starting with `from`. Two runs have equal digests where the same happened. */
  readonly digests: Uint32Array;
  /** A line for each of the first forty events: number, time, nodes and what happened. The digests cover this text. */
  readonly lines: readonly string[];
  /** The time of each event in `lines`. */
  readonly times: readonly Time[];
  /** What the node of the window's last event knew. Null if the run ended earlier, or the event has no node. */
  readonly known: string | null;
}

/** A window of a run, and the run that it belongs to. */
export interface ReplayJob extends EventWindow {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly wire: NonNullable<RunOptions["wire"]>;
}

/** What a window's probe throws once the window is over: nothing after it is needed, so it unwinds the whole run. */
export const windowIsOver = new Error("the window is over");

const maxLines = 40;
/** The longest description, which keeps a whole line within 150 characters. */
const maxChars = 112;

/** Records the events of a window, and throws `windowIsOver` after the last one. */
export function windowProbe(driver: Driver, { from, to }: EventWindow): Probe & { replayed(): ReplayedWindow } {
  // Using the fingerprint's own list of events makes both number them alike.
  const hash = new Hash();
  const hashed = fingerprintEvents(hash);
  const descriptions = describers(faultWords(driver.scenario));
  const digests = new NumberLog();
  const lines: string[] = [];
  const times: Time[] = [];
  const nodes = new Map<number, TracedNode | null>();
  let known: string | null = null;

  const record = (name: EventName) => {
    const add = hashed[name] as (...event: readonly unknown[]) => void;
    const describe = descriptions[name] as (...event: readonly unknown[]) => Description;
    return (time: Time, ...event: readonly unknown[]) => {
      if (name === "nodeUp") nodes.set(event[0] as number, event[1] as TracedNode);
      if (name === "nodeDown") nodes.set(event[0] as number, null);
      hash.restart();
      add(time, ...event);
      const number = hash.events;
      if (number < from) return;
      const { who, what: whole } = describe(...event);
      const what = whole.length <= maxChars ? whole : `${whole.slice(0, maxChars - 1)}…`;
      hash.text(who);
      hash.text(what);
      digests.push(hash.shortDigest());
      if (lines.length < maxLines) {
        lines.push(inColumns(number, time, { who, what }));
        times.push(time);
      }
      if (number < to) return;
      known = knowledgeOf(Number(event[0]), nodes, driver);
      throw windowIsOver;
    };
  };
  const names = Object.keys(hashed) as EventName[];
  return {
    ...(Object.fromEntries(names.map((name) => [name, record(name)])) as Probe),
    replayed: () => ({ digests: new Uint32Array(digests.values()), lines, times, known }),
  };
}

function knowledgeOf(node: number, nodes: ReadonlyMap<number, TracedNode | null>, driver: Driver): string | null {
  const state = nodes.get(node);
  if (state === undefined) return null;
  const known = state === null ? "is down" : driver.code.knowledgeOf?.(state, [...nodes.keys()]);
  return known === undefined ? null : `node ${node} ${known}`;
}

type EventName = keyof ReturnType<typeof fingerprintEvents>;

/** An event in words: the nodes involved, and what happened. */
interface Description {
  readonly who: string;
  readonly what: string;
}

type AfterTime<Event extends readonly unknown[]> = Event extends readonly [Time, ...infer Rest] ? Rest : never;

type Describers = {
  readonly [Name in EventName]: (...event: AfterTime<Parameters<Required<Probe>[Name]>>) => Description;
};

/** The text for each event: everything that is in its fingerprint, and that a reader needs. */
function describers(words: (effect: FaultEffect) => string): Describers {
  return {
    nodeUp: (node) => ({ who: `${node}`, what: "is up" }),
    nodeDown: (node) => ({ who: `${node}`, what: "is down" }),
    stored: (node, info) => ({
      who: `${node}`,
      what: `${info.peerId === 0 ? "publishes" : "stores"} ${formatInfo(info)}`,
    }),
    messageSent: (node, message, to) => ({ who: `${node} → ${to}`, what: formatMessage(message) }),
    messageReceived: (node, message, from) => ({ who: `${node} ← ${from}`, what: formatMessage(message) }),
    connection: (node, event) => ({ who: `${node}`, what: formatConnection(event) }),
    wireMessage: (node, { messageBytes, compression, framing, tls, headers }) => {
      const parts = { message: messageBytes, compression, framing, tls, headers };
      const bytes = messageBytes + compression + framing + tls + headers;
      return { who: `${node}`, what: `${withBytes("wire", bytes)}: ${formatParts(parts)}` };
    },
    wireControl: (node, component, bytes) => ({ who: `${node}`, what: `${withBytes("wire", bytes)}: ${component}` }),
    fault: (effect, active) => ({ who: "", what: `${words(effect)} ${active ? "begins" : "is over"}` }),
    viewChanged: (node, peer, state) => ({ who: `${node}`, what: `sees ${peer} ${state}` }),
    gauged: (node, name, value) => ({ who: `${node}`, what: `sets ${name} to ${value}` }),
    ended: () => ({ who: "", what: "the run ends" }),
  };
}

function formatInfo({ key, length, nodeId, hops, peerId, record }: TracedInfo): string {
  const from = peerId === 0 ? "" : `, from ${peerId}`;
  const made = `of node ${nodeId} at ${exactTime(Number(record.time))}`;
  return `${shortened(key)}, ${length} B ${made}, ${countOf(hops, "hop")}${from}`;
}

function formatMessage(message: TracedMessage): string {
  const { kind, length, lengths, stampCount, delta } = message;
  const { infos, identity, envelope } = lengths;
  const counts = { infos: delta.length, stamps: stampCount };
  const bytes = formatParts({ infos, stamps: lengths.stamps, identity, envelope }, counts);
  const details: string[] = [];
  if (message.alternate != null) details.push(`to node ${message.alternate.nodeId}`);
  if (delta.length > 0) details.push(formatKeys(delta));
  return [`${withBytes(kind, length)}: ${bytes}`, ...details].join("; ");
}

/** Formats an event with its size, padded so that sizes line up. */
function withBytes(what: string, bytes: number): string {
  return `${what.padEnd(16)}${formatCount(bytes).padStart(8)} B`;
}

/** Formats the non-zero parts, with their counts where there are any. */
function formatParts(parts: Readonly<Record<string, number>>, counts: Readonly<Record<string, number>> = {}): string {
  return Object.entries(parts)
    .filter(([, bytes]) => bytes !== 0)
    .map(([part, bytes]) => `${part} ${formatCount(bytes)}${part in counts ? ` (${counts[part]})` : ""}`)
    .join(", ");
}

/** The most keys of a message that its line names. */
const maxKeys = 3;

function formatKeys(delta: readonly TracedInfo[]): string {
  const keys = delta.slice(0, maxKeys).map(({ key }) => shortened(key));
  return `${keys.join(" ")}${delta.length > maxKeys ? " …" : ""}`;
}

/** Keys longer than this are cut in the middle, where they differ least. */
const maxKey = 25;

function shortened(key: string): string {
  if (key.length <= maxKey) return key;
  const half = (maxKey - 1) / 2;
  return `${key.slice(0, half)}…${key.slice(-half)}`;
}

function formatConnection(event: OverlayEvent): string {
  switch (event.type) {
    case "dialled":
      return `dials ${event.address} (${event.cause})`;
    case "hung-up":
      return `hangs up on ${event.peerId === 0 ? event.address : `${event.peerId} at ${event.address}`}: ${event.reason}`;
    case "accepted":
      return `accepts ${event.peerId}`;
    case "refused":
      return `refuses ${event.peerId}, forwards it to ${event.alternateId}`;
    case "duplicate":
      return `rejects ${event.peerId}: duplicate connection`;
    case "left":
      return `loses ${event.peerId}`;
    case "culled":
      return `culls ${event.peerId}`;
    default:
      return event satisfies never;
  }
}

/** Lays out an event in columns of fixed width, so that the lines of two runs are aligned. */
function inColumns(number: number, time: Time, { who, what }: Description): string {
  return `${formatCount(number).padStart(9)}  ${exactTime(time).padStart(14)}  ${who.padEnd(9)}  ${what}`;
}

/** Formats a time to the nanosecond, as in `1.018302733 s`. */
function exactTime(time: Time): string {
  const whole = Math.floor(time / second);
  return `${whole}.${String(time - whole * second).padStart(9, "0")} s`;
}
