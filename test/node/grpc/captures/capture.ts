import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { type Frame, framesIn } from "../../../../src/node/grpc/frames.ts";
import { type CapturedData, connectionsIn } from "../../../../src/tools/import/capture/connections.ts";
import { packetsIn } from "../../../../src/tools/import/capture/packets.ts";
import { segmentIn } from "../../../../src/tools/import/capture/segments.ts";

/** A TCP connection with all bytes that each side sent, in order. */
export interface Connection {
  /** What the side that dialled sent. */
  readonly client: Buffer;
  readonly server: Buffer;
}

/** The connections in a capture, in the order in which they were dialled. Throws unless it has all their bytes. */
export function readCapture(name: string): Connection[] {
  const file = gunzipSync(readFileSync(new URL(`${name}.pcap.gz`, import.meta.url)));
  const segments = [...packetsIn(file)].flatMap((packet) => segmentIn(packet) ?? []);
  return connectionsIn(segments).map(({ client, server }) => ({ client: allOf(client), server: allOf(server) }));
}

function allOf({ isWhole, runs }: CapturedData): Buffer {
  const [run = Buffer.alloc(0)] = runs;
  if (!isWhole || runs.length > 1) throw new Error("bytes are missing");
  return run;
}

/** Cuts what one side sent, after the preface, into frames. Throws if anything is left. */
export function framesOf(bytes: Buffer): readonly Frame[] {
  const { frames, rest } = framesIn(bytes);
  if (rest.length > 0) throw new Error(`${rest.length} bytes are left`);
  return frames;
}
