import { assertDefined } from "../../kernel/assert.ts";
import { type Duration, millisecond, type Time } from "../../kernel/time.ts";
import { addressOf } from "../../simulation/address.ts";
import type { OverlayEvent } from "../../simulation/traced.ts";
import type { End, OverlayEdge, ReleaseReason } from "../members/open-connections.ts";
import { NumberLog } from "../stats/number-log.ts";
import { linkCauses, linkEnds } from "./recording.ts";

type LinkEnd = (typeof linkEnds)[number];

/**
 * Records every attempt of a node to connect to another, open for as long as `openConnections` says. Above `maxLinks`
 * rows, the shortest attempts are dropped.
 */
export class LinkLog {
  readonly #maxLinks: number;
  readonly #client = new NumberLog();
  readonly #server = new NumberLog();
  readonly #dialled = new NumberLog();
  readonly #opened = new NumberLog();
  readonly #ended = new NumberLog();
  readonly #cause = new NumberLog();
  readonly #end = new NumberLog();
  /** The row of each pair's attempt that has neither opened nor ended. `#open` has that of its open connection. */
  readonly #dialling = new Map<number, number>();
  readonly #open = new Map<number, number>();
  readonly #nodes: number;
  readonly #ids: ReadonlyMap<string, number>;
  #shortest: Duration = 0;
  readonly #logs = [this.#client, this.#server, this.#dialled, this.#opened, this.#ended, this.#cause, this.#end];

  constructor(nodes: number, maxLinks: number) {
    this.#nodes = nodes;
    this.#maxLinks = maxLinks;
    this.#ids = new Map(Array.from({ length: nodes }, (_, index) => [addressOf(index + 1), index + 1]));
  }

  /** Must be called after `openConnections` has had the event. */
  event(time: Time, node: number, event: OverlayEvent): void {
    if (event.type === "dialled") this.#dial(time, node, this.#nodeAt(event.address), linkCauses.indexOf(event.cause));
    else if (event.type === "culled") this.#noteEnd(node, event.peerId, "culled");
    else if (event.type === "refused" || event.type === "duplicate") this.#giveUp(time, event.peerId, node, event.type);
    else if (event.type === "hung-up")
      this.#giveUp(time, node, this.#nodeAt(event.address), event.peerId === 0 ? "failed" : "closed");
  }

  opened(time: Time, { client, server }: OverlayEdge): void {
    const name = this.#nameOf(client, server);
    // The client may have given up before the server came to its request.
    if (!this.#dialling.has(name)) this.#dial(time, client, server, 0);
    const link = assertDefined(this.#dialling.get(name));
    this.#dialling.delete(name);
    this.#open.set(name, link);
    this.#opened.set(link, time - this.#dialled.at(link) + 1);
  }

  released(time: Time, { client, server }: OverlayEdge, end: End, why: ReleaseReason): void {
    if (why === "down") this.#noteEnd(client, server, "crashed");
    else if (end === "server") this.#noteEnd(client, server, why);
    if (end === "server") this.#finish(this.#open, this.#nameOf(client, server), time);
  }

  nodeDown(time: Time, node: number): void {
    for (const link of [...this.#dialling.values()]) {
      const client = this.#client.at(link);
      const server = this.#server.at(link);
      if (client === node || server === node) this.#giveUp(time, client, server, "crashed");
    }
  }

  /** Attempts that were over sooner than this are left out. It is 0 if all are kept. */
  get shortest(): Duration {
    return this.#shortest;
  }

  columns() {
    this.#drop();
    return {
      linkClient: this.#client.values(),
      linkServer: this.#server.values(),
      linkDialled: this.#dialled.values(),
      linkOpened: this.#opened.values(),
      linkEnded: this.#ended.values(),
      linkCause: this.#cause.values(),
      linkEnd: this.#end.values(),
    };
  }

  #nodeAt(address: string): number {
    return this.#ids.get(address) ?? 0;
  }

  #nameOf(client: number, server: number): number {
    return client * (this.#nodes + 1) + server;
  }

  #dial(time: Time, client: number, server: number, cause: number): void {
    this.#giveUp(time, client, server, "closed");
    if (this.#client.length >= this.#maxLinks) this.#thin();
    this.#dialling.set(this.#nameOf(client, server), this.#client.length);
    this.#client.push(client);
    this.#server.push(server);
    this.#dialled.push(time);
    this.#opened.push(0);
    this.#ended.push(0);
    this.#cause.push(cause);
    this.#end.push(0);
  }

  /** Ends an attempt that has not opened. */
  #giveUp(time: Time, client: number, server: number, end: LinkEnd): void {
    const name = this.#nameOf(client, server);
    const link = this.#dialling.get(name);
    if (link !== undefined) this.#end.set(link, linkEnds.indexOf(end));
    this.#finish(this.#dialling, name, time);
  }

  /** Records why an open connection ends, unless it already has a reason. */
  #noteEnd(client: number, server: number, end: LinkEnd): void {
    const link = this.#open.get(this.#nameOf(client, server));
    if (link !== undefined && this.#end.at(link) === 0) this.#end.set(link, linkEnds.indexOf(end));
  }

  #finish(links: Map<number, number>, name: number, time: Time): void {
    const link = links.get(name);
    if (link !== undefined) this.#ended.set(link, time - this.#dialled.at(link) + 1);
    links.delete(name);
  }

  /** Drops the shortest attempts until a quarter of the rows is free, or only unfinished ones are left. */
  #thin(): void {
    const most = Math.max(0.75 * this.#maxLinks, this.#dialling.size + this.#open.size);
    while (this.#client.length > most) {
      this.#shortest = Math.max(millisecond, 2 * this.#shortest);
      this.#drop();
    }
  }

  #drop(): void {
    if (this.#shortest === 0) return;
    let length = 0;
    for (let link = 0; link < this.#client.length; link++) {
      const ended = this.#ended.at(link);
      if (ended !== 0 && ended - 1 < this.#shortest) continue;
      if (ended === 0) {
        const name = this.#nameOf(this.#client.at(link), this.#server.at(link));
        (this.#opened.at(link) === 0 ? this.#dialling : this.#open).set(name, length);
      }
      for (const log of this.#logs) log.set(length, log.at(link));
      length++;
    }
    for (const log of this.#logs) log.length = length;
  }
}
