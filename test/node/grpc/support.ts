import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect, type OutgoingHttpHeaders } from "node:http2";
import type { AddressInfo, Server } from "node:net";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import { releases } from "../../../src/gossip/releases/versions.ts";
import { noStamps } from "../../../src/gossip/wire/message-stamps.ts";
import { makeRequest } from "../../../src/gossip/wire/messages.ts";
import { Codec } from "../../../src/gossip/wire/wire.ts";
import type { Log, LogDetails } from "../../../src/node/grpc/log.ts";
import { withHead } from "../../../src/node/grpc/message-reader.ts";
import { NetworkNode, type NetworkNodeSettings } from "../../../src/node/grpc/network-node.ts";
import { paths } from "../../../src/node/grpc/paths.ts";

export interface LogLine extends Partial<LogDetails> {
  readonly level: string;
  readonly event: string;
}

/** A node that listens on a port of the system's choice, for one test. */
export async function listeningNode(
  settings: Partial<NetworkNodeSettings> = {},
): Promise<{ node: NetworkNode; lines: LogLine[] }> {
  const lines: LogLine[] = [];
  const log: Log = (level, event, details = {}) => void lines.push({ ...details, level, event });
  const node = await NetworkNode.listen({
    listen: { host: "127.0.0.1", port: 0 },
    advertise: null,
    nodeId: 1,
    clusterId: new Uint8Array(16).fill(7),
    locality: [],
    options: releases["cockroach-2.1"],
    credentials: null,
    compresses: true,
    pingInterval: 3000,
    uniform: Math.random,
    log,
    failed: (error) => {
      throw error;
    },
    ...settings,
  });
  onTestFinished(() => node.stop());
  return { node, lines };
}

/** Has a server listen on loopback for one test, and resolves to its address. */
export async function serve(server: Server): Promise<string> {
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** A stream on which any bytes can be sent, by default for gossip. It has a connection of its own, for one test. */
export function rawStream({ address }: { address: string }, more: OutgoingHttpHeaders = {}) {
  const session = connect(`http://${address}`, { maxSessionMemory: 1024 }).on("error", () => {});
  onTestFinished(() => session.destroy());
  const headers = { ":method": "POST", ":path": paths.gossip, "content-type": "application/grpc", ...more };
  return session.request(headers, { endStream: false }).on("error", () => {});
}

/** The first message of a gossip stream, by default node 66's, with gRPC's head. */
export function firstRequest(fields: object = {}): Buffer {
  const usual = { kind: "request-first", nodeId: 66, identity: null, stamps: noStamps, delta: [] } as const;
  return withHead(new Codec("v2").encodeRequest(makeRequest({ ...usual, ...fields })), false);
}

export const certificates = fileURLToPath(new URL("certs/", import.meta.url));

/** The option `tls`, from files in `certificates`. */
export function pem(ca: string, own: string) {
  const read = (name: string) => readFileSync(certificates + name);
  return { ca: read(`${ca}.crt`), cert: read(`${own}.crt`), key: read(`${own}.key`) };
}

/** Resolves as soon as the condition holds. A test that waits for ever fails by its timeout, however busy the machine is. */
export async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 5));
}

export function descriptorOf(nodeId: number, address: string) {
  return {
    nodeId,
    address,
    attrs: [],
    locality: [],
    serverVersion: { major: 25, minor: 4, patch: 0, unstable: 0 },
    buildTag: "",
    startedAt: 0n,
    localityAddresses: [],
  };
}
