import { Random } from "../../../src/kernel/random.ts";
import { Scheduler } from "../../../src/kernel/scheduler.ts";
import { MemberlistNode } from "../../../src/protocols/memberlist/node.ts";
import type { MemberlistOptions } from "../../../src/protocols/memberlist/options.ts";
import { memberlistPresets } from "../../../src/protocols/memberlist/presets.ts";
import type { MemberlistMessage, PacketPart } from "../../../src/protocols/memberlist/wire/messages.ts";
import type { Host, Item, StreamListener } from "../../../src/protocols/protocol.ts";

export const ms = 1e6;
export const quiet = { probeInterval: 1e15, gossipInterval: 0, pushPullInterval: 0 };

/** Node 1, which knows `count` members, among peers that say only what the test makes them say. */
export function scripted(count: number, changes: Partial<MemberlistOptions> = {}, surroundings: Partial<Host> = {}) {
  const scheduler = new Scheduler();
  const random = new Random("node");
  const sent: { ms: number; to: number; parts: readonly PacketPart[] }[] = [];
  const dials: { ms: number; to: number; listener: StreamListener<MemberlistMessage> }[] = [];
  const [seen, counted] = [[] as string[], [] as string[]];
  const host: Host<MemberlistMessage> = {
    ...{ id: 1, nodes: 40, seeds: [], site: "", life: 1, deliver() {}, useThreads() {} },
    lifeOf: () => 1,
    now: () => scheduler.now,
    random: () => random.uniform(),
    after: (delay, fire) => scheduler.schedule(Math.round(delay), fire),
    send: (to, message) => message.type === "packet" && sent.push({ ms: scheduler.now / ms, to, parts: message.parts }),
    sendBlocking(to, message, size) {
      host.send(to, message, size);
      return null;
    },
    connect(to, listener) {
      dials.push({ ms: scheduler.now / ms, to, listener });
      return { peer: to, send() {}, close() {}, abort() {} };
    },
    sees: (peer, state) => seen.push(`${scheduler.now / ms}: ${peer} ${state}`),
    exit: () => seen.push(`${scheduler.now / ms}: exit`),
    count: (name) => name !== "queueLength" && counted.push(name),
    broadcastsWait() {},
    ...surroundings,
  };
  const node = new MemberlistNode(host, { ...memberlistPresets["memberlist-lan"].options, ...changes });
  const { codec, members } = node.context;
  const hear = (from: number, ...parts: PacketPart[]) => node.receive(from, { type: "packet", parts });
  for (let id = 2; id <= count; id++) hear(id, codec.alive(id, 1));
  const queued = () => {
    const parts: PacketPart[] = [];
    node.disseminator.news.fill(parts, 1e6, 1);
    return parts.map(words);
  };
  queued();
  seen.length = 0;
  const until = (time: number) => scheduler.run(time * ms);
  const sentOf = (type: string) => sent.filter(({ parts }) => parts[0]!.type === type);
  return { node, codec, members, hear, until, queued, sent, sentOf, dials, seen, counted };
}

export function words(part: PacketPart): string {
  if (part.type === "user") return `user ${part.item?.key}`;
  return "subject" in part ? `${part.type} ${part.subject}@${part.incarnation}` : `${part.type} ${part.sequence}`;
}

export const item = (key: string, bytes: number, version = 1): Item => ({
  key,
  bytes,
  version,
  origin: 1,
  expires: 1e15,
});

/** What a peer gossips of one instance in a ring of dskit. */
export function ringEntry(ring: string, slot: number, bytes: number, version = 1) {
  const published = item(`${ring}:${slot}`, bytes, version);
  return {
    type: "user",
    item: published,
    origin: 2,
    clock: version,
    bytes: new Uint8Array(1 + bytes),
    slot,
    ring,
    seenBy: new Uint32Array(2),
  } as const;
}
