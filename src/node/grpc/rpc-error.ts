import { WireError } from "../../gossip/wire/proto.ts";
import { orNull } from "../../kernel/or-null.ts";

/** gRPC's status codes, as far as they are used here. */
export const statusCode = {
  ok: 0,
  /** The status with which CockroachDB refuses a call. */
  unknown: 2,
  invalidArgument: 3,
  deadlineExceeded: 4,
  resourceExhausted: 8,
  unimplemented: 12,
  internal: 13,
  unavailable: 14,
} as const;

export type StatusCode = (typeof statusCode)[keyof typeof statusCode];

/** How a call ended; `message` is null when nothing is wrong. */
export interface Status {
  readonly code: number;
  readonly message: string | null;
}

/** A call that ends with a status other than OK. The message goes to the peer and into the log. */
export class RpcError extends Error {
  override readonly name = "RpcError";
  readonly code: StatusCode;

  constructor(code: StatusCode, message: string) {
    super(message);
    this.code = code;
  }
}

/** The status by which the peer learns of an error. */
export function statusOf(error: unknown): Status {
  if (error instanceof RpcError) return error;
  if (error instanceof WireError) return { code: statusCode.internal, message: error.message };
  return { code: statusCode.internal, message: `internal error: ${error instanceof Error ? error.message : error}` };
}

/** The fields that end a call. */
export function statusHeaders({ code, message }: Status): Readonly<Record<string, string>> {
  return {
    "grpc-status": String(code),
    ...(message === null ? {} : { "grpc-message": encodeURI(message.slice(0, 2000).replace(/\p{Surrogate}/gu, "?")) }),
  };
}

/** The status in the headers or trailers of an answer; null when they have none. */
export function readStatus(headers: Readonly<Record<string, unknown>>): Status | null {
  const code = headers["grpc-status"];
  if (code === undefined) return null;
  const message = String(headers["grpc-message"] ?? "");
  return { code: Number(code), message: orNull(() => decodeURIComponent(message)) ?? message };
}

/** The status that the first headers of an answer imply, as from a proxy or a web server; null for a gRPC answer. */
export function readResponse(headers: Readonly<Record<string, unknown>>): Status | null {
  const [status, type] = [headers[":status"], String(headers["content-type"] ?? "none")];
  const own = readStatus(headers);
  if (own !== null || (status === 200 && isGrpcType(type))) return own;
  const message = `not a gRPC answer: HTTP status ${status}, content type ${type}`;
  return { code: status === 200 ? statusCode.unknown : statusCode.unavailable, message };
}

export function isGrpcType(contentType: string): boolean {
  return /^application\/grpc(?:$|[+;])/.test(contentType);
}
