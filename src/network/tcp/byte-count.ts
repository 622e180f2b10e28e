// Reports the bytes that one direction of a connection sends to the network's observer.

import type { Time } from "../../kernel/time.ts";
import type { PacketContent, PacketLink, Payer, TransportComponent } from "../observer.ts";
import { bytesOf } from "./overhead.ts";
import { ControlPacket, MessagePacket, type Packet } from "./packet.ts";
import type { Transport } from "./transport.ts";

export interface CountedLink extends PacketLink {
  readonly senderId: number;
  readonly receiverId: number;
}

/** `bytes` of the packet leave, whether they get through or not. */
export function countPacket(network: Transport, link: CountedLink, packet: Packet, bytes: number): void {
  const { wasSent } = packet;
  packet.wasSent = true;
  if (packet.isRest && !wasSent) return;
  if (wasSent) countRetransmission(network, link, bytes, packet.payer);
  else if (packet instanceof MessagePacket) countMessage(network, link, packet);
  else if (packet instanceof ControlPacket) countControl(network, link, packet);
}

export function countRetransmission(network: Transport, link: CountedLink, bytes: number, payer: Payer | null): void {
  count(network, link, "retransmitted", bytes);
  payer?.charge(network.scheduler.now, link.senderId, link.receiverId, bytes);
  show(network, link, { type: "again" }, bytes);
}

export function countAcknowledgement(
  { observer, overhead }: Transport,
  link: CountedLink,
  time: Time,
  payer: Payer | null,
): void {
  if (overhead.acknowledgement === 0) return;
  observer?.transportSent(time, link.senderId, "acknowledgements", overhead.acknowledgement, link.receiverId);
  payer?.charge(time, link.senderId, link.receiverId, overhead.acknowledgement);
  observer?.packets?.packetSent(time, link, { type: "acknowledgement" }, overhead.acknowledgement);
}

function countMessage(network: Transport, link: CountedLink, packet: MessagePacket): void {
  const { observer, scheduler, overhead } = network;
  if (observer === null) return;
  const parts = packet.parts(overhead);
  const { opening } = parts;
  observer.messageSent(scheduler.now, link.senderId, parts, link.receiverId);
  if (opening > 0) count(network, link, "handshake", opening);
  packet.payer?.charge(scheduler.now, link.senderId, link.receiverId, packet.bytes);
  if (observer.packets === null) return;
  const { message } = packet;
  const { stream } = packet.sender;
  observer.packets.packetSent(scheduler.now, link, { type: "message", message, stream, opening }, packet.bytes);
}

function countControl(network: Transport, link: CountedLink, { cost, component, isReset, payer }: ControlPacket): void {
  const type = isReset ? "reset" : component === "heartbeat" ? "heartbeat" : "handshake";
  const bytes = bytesOf(cost);
  show(network, link, { type }, bytes);
  if (cost.content > 0) count(network, link, component, cost.content);
  if (cost.tls > 0) count(network, link, "tls", cost.tls);
  if (cost.headers > 0) count(network, link, "headers", cost.headers);
  payer?.charge(network.scheduler.now, link.senderId, link.receiverId, bytes);
}

function count(
  { observer, scheduler }: Transport,
  link: CountedLink,
  component: TransportComponent,
  bytes: number,
): void {
  observer?.transportSent(scheduler.now, link.senderId, component, bytes, link.receiverId);
}

function show({ observer, scheduler }: Transport, link: CountedLink, content: PacketContent, bytes: number): void {
  if (bytes > 0) observer?.packets?.packetSent(scheduler.now, link, content, bytes);
}
