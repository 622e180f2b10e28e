// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event.
import type { Event } from "../../kernel/event.ts";
import type { Readers } from "../../network/endpoint.ts";
import { Datagram } from "../../network/udp/datagram.ts";
import type { HostedProcess } from "./process.ts";
import { TimerJob } from "./timers.ts";

// JavaScript has no prefetch instruction, so this reads the objects and counts something about them. Each loop follows
// only one more reference, because cache misses overlap only if few instructions lie between them.

/** Takes the count, so that V8 cannot drop the reads. */
const sink = new Int32Array(1);

/** Brings into the cache what the timers and datagrams among these events will need. */
export function prefetch(events: readonly Event[], { receivers }: Readers): void {
  const timers = events.filter((event) => event instanceof TimerJob);
  const datagrams = events.filter((event) => event instanceof Datagram);
  sink[0] = readTimers(timers) + readDatagrams(datagrams, receivers as (HostedProcess | null)[]);
}

function readTimers(timers: readonly TimerJob[]): number {
  let count = 0;
  for (let at = 0; at < timers.length; at++) if (typeof timers[at]!.action === "function") count++;
  return count + readHosts(timers.map(({ host }) => host as HostedProcess));
}

function readDatagrams(datagrams: readonly Datagram[], receivers: readonly (HostedProcess | null)[]): number {
  const hosts = datagrams.map(({ to }) => receivers[to - 1]);
  let count = readHosts(hosts);
  for (let at = 0; at < datagrams.length; at++) if (typeof datagrams[at]!.message === "object") count++;
  const nodes = hosts.map((host) => host?.node);
  for (let at = 0; at < nodes.length; at++) if (typeof nodes[at] === "object") count++;
  for (let at = 0; at < nodes.length; at++) if (typeof nodes[at]?.receive === "function") count++;
  return count;
}

function readHosts(hosts: readonly (HostedProcess | null | undefined)[]): number {
  let count = 0;
  for (let at = 0; at < hosts.length; at++) {
    const host = hosts[at];
    // These fields lie a cache line apart.
    if (host && host.id > 0 && host.slowness > 0 && host.node !== null) count++;
  }
  for (let at = 0; at < hosts.length; at++) if (hosts[at]?.processor.isBusy) count++;
  return count;
}
