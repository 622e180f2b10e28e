import { sum } from "../../../kernel/sum.ts";
import type { LoggedList } from "./connection-reports.ts";
import { isRedacted } from "./localities.ts";
import type { ClusterObserver } from "./observer.ts";

type Section = "client" | "server" | "connectivity";

/**
 * Reads what nodes log about their gossip, in whatever log it stands: the status once a minute, the connectivity when
 * it changes, and refusals; and the release that they name when they start.
 *
 *     I261219 00:00:01.000001 57 gossip/gossip.go:567  [n1] gossip status (ok, 3 nodes)
 *     gossip client (1/3 cur/max conns)
 *       2: 10.0.0.2:26257 (5m0s: infos 9/9 sent/received, bytes 99B/99B sent/received)
 */
export class StatusLog {
  readonly #observer: ClusterObserver;
  #current: { readonly section: Section; readonly list: LoggedList } | null = null;
  /** The node that logs; 0 while unknown. */
  #own = 0;
  #time: number | null = null;
  /** How many connections the heading of the current list has announced. */
  #announced = 0;
  #hasStatus = false;
  /** A release that was named, until it is known whose it is. */
  #buildTag = "";

  constructor(observer: ClusterObserver) {
    this.#observer = observer;
  }

  /** False for a line that is about something else. `time` is that of the JSON entry that it comes from. */
  read(line: string, time: number | null): boolean {
    // Newer releases mark what may be redacted.
    const text = line.replace(/[‹›]/g, "");
    this.#time = time ?? timeIn(text) ?? this.#time;
    this.#readRelease(text);
    const tag = /\[(?:[\w/.=-]+,)*n(\d{1,9})[\],]/.exec(text)?.[1];
    if (tag !== undefined) this.#loggedBy(Number(tag));
    return this.#readStatus(text) || this.#readConnection(text) || this.#readEdges(text) || this.#readRefusal(text);
  }

  /** Call this after the last line. */
  end(): void {
    if (this.#buildTag !== "") this.#observer.release(this.#own, this.#buildTag);
  }

  #loggedBy(id: number): void {
    if (id !== this.#own) this.#current = null;
    this.#own = id;
    this.end();
    this.#buildTag = "";
  }

  /** `binary: CockroachDB CCL v19.1.5 (…)`, `build: CCL v23.1.2 @ …`, `Build Tag: v23.1.2` */
  #readRelease(text: string): void {
    const pattern =
      /(?:\bCockroachDB (?:CCL |OSS )?|\bbuild: +(?:CCL|OSS) |\bBuild Tag: +)(v\d{1,3}\.\d{1,2}\.\d{1,3}(?:-[\w.-]{1,60})?)/;
    this.#buildTag = pattern.exec(text)?.[1] ?? this.#buildTag;
  }

  #readStatus(text: string): boolean {
    const [, count] = /\bgossip status \([^()]*?(\d{1,7}) nodes?\)/.exec(text) ?? [];
    if (count !== undefined) {
      const { nodes } = this.#observer.beginList(`status of ${this.#own}`, this.#time, Number(count));
      nodes.push({ id: this.#own, address: "" });
      this.#hasStatus = true;
      return true;
    }
    const [, section, announced] =
      /\bgossip (client|server|connectivity)(?: \((\d+)\/\d+ cur\/max conns|\s*$)/.exec(text) ?? [];
    if (section === undefined) return false;
    this.#begin(section as Section);
    this.#announced = Number(announced);
    this.#markIfWhole();
    return true;
  }

  /** An excerpt may lack lines, and only a whole list shows that a connection has ended. */
  #markIfWhole(): void {
    if (this.#current === null) return;
    const { section: role, list } = this.#current;
    if (role !== "connectivity" && list.connections.length === this.#announced) list.allOf = { role, node: this.#own };
  }

  #begin(section: Section): LoggedList {
    const name = section === "connectivity" ? section : `${section} of ${this.#own}`;
    const list = this.#observer.beginList(name, this.#time);
    this.#current = { section, list };
    return list;
  }

  /** `  2: 10.0.0.2:26257 (5m0s…)`, the address perhaps redacted. */
  #readConnection(text: string): boolean {
    if (this.#current === null || this.#current.section === "connectivity") return false;
    const [, id, address = ""] =
      /(?:^|[\s+|])(\d{1,9}): ([^\s()]+) \((?:\d+h)?(?:\d+m)?\d+(?:\.\d+)?m?s[:)]/.exec(text) ?? [];
    if (id === undefined || !(/:(?:\d{1,5}|×)$/.test(address) || isRedacted(address))) return false;
    const { section, list } = this.#current;
    const peer = Number(id);
    list.nodes.push({ id: peer, address: isRedacted(address) ? "" : address });
    if (this.#own === 0 && this.#hasStatus) {
      this.#observer.skip(`a connection with node ${peer}: no tag such as [n1] tells whose log it is`);
    }
    list.connections.push(
      section === "client" ? { client: this.#own, server: peer } : { client: peer, server: this.#own },
    );
    this.#markIfWhole();
    return true;
  }

  /** `n2 -> n1; n3 -> n1;`, or each on a line of its own. */
  #readEdges(text: string): boolean {
    if (!/(?:^|[\s+])n\d{1,9} (?:-> n\d{1,9}|\[sentinel\]);?\s*$/.test(text)) return false;
    const { connections } =
      this.#current?.section === "connectivity" ? this.#current.list : this.#begin("connectivity");
    for (const [, client, server] of text.matchAll(/\bn(\d{1,9}) -> n(\d{1,9})\b/g)) {
      connections.push({ client: Number(client), server: Number(server) });
    }
    return true;
  }

  /**
   * `refusing gossip from n4 (max 3 conns); forwarding to n2 (10.0.0.2:26257)`: older releases write "node 4" and `{tcp
   * 10.0.0.2:26257}`.
   */
  #readRefusal(text: string): boolean {
    const pattern =
      /refusing gossip from (?:node |n)(\d{1,9}) .*forwarding to (?:node |n)?(\d{1,9}) \(\{?(?:tcp )?([^\s{}()]+)/;
    const [, refused, other, address] = pattern.exec(text) ?? [];
    if (refused === undefined || other === undefined || address === undefined) return false;
    const { nodes } = this.#observer.beginList(`refusal of ${refused} by ${this.#own} for ${other}`, this.#time);
    nodes.push({ id: Number(refused), address: "" }, { id: this.#own, address: "" });
    nodes.push({ id: Number(other), address: isRedacted(address) ? "" : address });
    return true;
  }
}

/** `I261219 00:00:01.000001`, in milliseconds since 1970. Logs are in UTC by default. */
function timeIn(text: string): number | null {
  const fields = /\b[IWEF](\d\d)(\d\d)(\d\d) (\d\d):(\d\d):(\d\d)(?:\.(\d{3}))?/.exec(text);
  if (fields === null) return null;
  const [, year = 0, month = 0, day = 0, hours = 0, minutes = 0, seconds = 0, rest] = fields.map(Number);
  const leapDays = Math.floor((year + (month > 2 ? 4 : 3)) / 4);
  const days = daysUntil2000 + 365 * year + leapDays + sum(monthLengths.slice(0, month - 1)) + day - 1;
  return (((days * 24 + hours) * 60 + minutes) * 60 + seconds) * 1000 + (rest || 0);
}

const daysUntil2000 = 10_957;
const monthLengths = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
