import type { Time } from "../../kernel/time.ts";
import type { TransportComponent } from "../../network/observer.ts";
import type { Probe } from "../../simulation/trace.ts";
import { type DigestTrail, nextMark } from "./digest-trail.ts";

/** A digest of all events: two runs with the same digest are the same, event by event. */
export function fingerprint(): Probe & { digest(): string; trail(): DigestTrail } {
  const hash = new Hash();
  return { ...fingerprintEvents(hash), borrowsMessages: true, digest: () => hash.digest(), trail: () => hash.trail() };
}

/**
 * Adds events to a hash, one event a call. Only fields are hashed, never words made for people. This is the only list
 * of the events that count, which is also used for numbering them.
 */
export function fingerprintEvents(hash: Hash) {
  return {
    nodeUp: (time, node) => hash.add(1, time, node),
    nodeDown: (time, node) => hash.add(2, time, node),
    stored: (time, node, info) => {
      hash.add(3, time, node);
      hash.number(info.nodeId);
      hash.number(info.hops);
      // Virtual times are numbers, and so are the stamps made from them.
      hash.number(Number(info.record.time));
    },
    messageSent: (time, node, message) => {
      hash.add(4, time, node);
      hash.number(message.length);
      hash.number(message.stampCount);
    },
    messageReceived: (time, node, message) => {
      hash.add(5, time, node);
      hash.number(message.length);
    },
    connection: (time, node, event) => {
      hash.add(6, time, node);
      hash.text(event.type);
    },
    wireMessage: (time, node, { messageBytes, compression, framing, tls, headers }) => {
      hash.add(7, time, node);
      hash.number(messageBytes + compression + framing + tls + headers);
    },
    wireControl: (time, node, component, bytes) => {
      hash.add(8, time, node);
      hash.number(codeOf(component));
      hash.number(bytes);
    },
    fault: (time, effect, active) => {
      hash.add(9, time, 0);
      hash.fields(effect);
      hash.fields(active);
    },
    ended: (time) => hash.add(10, time, 0),
    viewChanged: (time, node, peer, state) => {
      hash.add(11, time, node);
      hash.number(peer);
      hash.text(state);
    },
    gauged: (time, node, name, value) => {
      hash.add(12, time, node);
      hash.text(name);
      // The bits of a NaN differ between machines.
      hash.fields(Number.isNaN(value) ? null : value);
    },
  } satisfies Probe;
}

/** Transport components are hashed as numbers and not as names, since acknowledgements are as frequent as messages. */
const components: Readonly<Record<TransportComponent, number>> = {
  tls: 1,
  headers: 2,
  acknowledgements: 3,
  handshake: 4,
  heartbeat: 5,
  retransmitted: 6,
};

/** Looks up a component's code. Reading a fixed property is faster than reading a computed one. */
function codeOf(component: TransportComponent): number {
  if (component === "acknowledgements") return components.acknowledgements;
  if (component === "heartbeat") return components.heartbeat;
  if (component === "headers") return components.headers;
  return component === "handshake" ? components.handshake : components[component];
}

/** Plain data, such as what a fault does. */
type Fields = string | number | boolean | null | readonly Fields[] | { readonly [name: string]: Fields };

/** A hash that tells runs apart, and is not cryptographic: two lanes of 32-bit mixing, like FNV-1a on whole words. */
export class Hash {
  // The lanes are signed 32-bit words, so that the engine keeps them as integers.
  #a = startA;
  #b = startB;

  #events = 0;
  /** The number of events that the next mark covers. */
  #next = nextMark(0);
  #marks = "";

  /** Begins an event by hashing its kind, time and node. Its other fields follow in further calls. */
  add(kind: number, time: Time, node: number): void {
    if (this.#events++ === this.#next) this.#addMark();
    this.#word(kind * 0x1000000 + node);
    this.number(time);
  }

  number(value: number): void {
    const low = value | 0;
    const high = Math.floor(value * perWord) | 0;
    this.#a = mixA(mixA(this.#a, low), high);
    this.#b = mixB(mixB(this.#b, low), high);
  }

  text(text: string): void {
    for (let i = 0; i < text.length; i++) this.#word(text.charCodeAt(i));
  }

  /** Hashes plain data by the values of its fields, in the order of their names. Slow for objects. */
  fields(value: Fields): void {
    if (typeof value === "string") this.text(value);
    else if (typeof value === "boolean") this.#word(value ? 1 : 0);
    else if (typeof value === "number") this.#exactly(value);
    else if (value === null) this.#word(-1);
    else {
      const names = Object.keys(value).sort();
      this.#word(names.length);
      for (const name of names) this.fields((value as { readonly [name: string]: Fields })[name] ?? null);
    }
  }

  get events(): number {
    return this.#events;
  }

  /** Resets the hash but not the count of events, so that the digest covers only the next event. */
  restart(): void {
    this.#a = startA;
    this.#b = startB;
  }

  /** A 32-bit digest, for callers that need no text. */
  shortDigest(): number {
    return this.#a >>> 0;
  }

  digest(): string {
    return [this.#a, this.#b].map((lane) => (lane >>> 0).toString(16).padStart(8, "0")).join("");
  }

  trail(): DigestTrail {
    return { events: this.#events, marks: this.#events === 0 ? "" : this.#marks + this.#mark() };
  }

  #addMark(): void {
    this.#marks += this.#mark();
    this.#next = nextMark(this.#next);
  }

  /** Encodes eighteen bits of the digest in three characters. */
  #mark(): string {
    return [0, 6, 12].map((shift) => markDigits[(this.#a >>> shift) & 63]).join("");
  }

  /** Hashes all 64 bits of a number, since a fault may have a fraction or infinity among its fields. */
  #exactly(value: number): void {
    bits.setFloat64(0, value);
    this.#word(bits.getInt32(0));
    this.#word(bits.getInt32(4));
  }

  #word(word: number): void {
    this.#a = mixA(this.#a, word);
    this.#b = mixB(this.#b, word);
  }
}

function mixA(lane: number, word: number): number {
  const product = Math.imul(lane ^ word, 0x01000193);
  return product ^ (product >>> 15);
}

function mixB(lane: number, word: number): number {
  const product = Math.imul(lane ^ word, 0x85ebca6b);
  return product ^ (product >>> 13);
}

const bits = new DataView(new ArrayBuffer(8));

const startA = 0x811c9dc5 | 0;
const startB = 0x9e3779b9 | 0;

const markDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/** A multiplication by a power of two is exact, as the division is, and much faster. */
const perWord = 1 / 4294967296;
