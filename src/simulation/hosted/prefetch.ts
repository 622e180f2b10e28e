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
  // The hosts of datagrams fill this from the front, and those of timers from the back.
  const hosts = new Array<HostedProcess | null | undefined>(events.length);
  const payloads = new Array<unknown>(events.length);
  let datagrams = 0;
  let timers = 0;
  let count = 0;
  for (let at = 0; at < events.length; at++) {
    const event = events[at];
    if (event instanceof TimerJob) {
      hosts[events.length - ++timers] = event.host as HostedProcess;
      payloads[at] = event.action;
    } else if (event instanceof Datagram) {
      hosts[datagrams++] = receivers[event.to - 1] as HostedProcess | null;
      payloads[at] = event.message;
      // This field lies in another cache line.
      if (event.isWaiting) count++;
    }
  }
  sink[0] = count + readObjects(payloads) + readHosts(hosts) + readNodes(hosts, datagrams);
}

function readObjects(objects: readonly unknown[]): number {
  let count = 0;
  for (let at = 0; at < objects.length; at++) if (typeof objects[at] === "string") count++;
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

function readNodes(hosts: readonly (HostedProcess | null | undefined)[], length: number): number {
  let count = 0;
  for (let at = 0; at < length; at++) if (typeof hosts[at]?.node === "object") count++;
  for (let at = 0; at < length; at++) if (typeof hosts[at]?.node?.receive === "function") count++;
  return count;
}
