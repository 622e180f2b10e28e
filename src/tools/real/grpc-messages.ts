/** From a run to a thread with gRPC servers of its hosts. Servers and streams have numbers. */
export type GrpcCommand =
  | { readonly type: "serve"; readonly server: number; readonly clusterId: Uint8Array }
  | { readonly type: "stop"; readonly server: number }
  | { readonly type: "send"; readonly stream: number; readonly message: Uint8Array }
  | { readonly type: "close"; readonly stream: number; readonly reason: string | null }
  /** The run is over. */
  | { readonly type: "end" };

/** A message from a gRPC thread to the run. */
export type GrpcEvent =
  | { readonly type: "listens"; readonly server: number; readonly port: number }
  | { readonly type: "accepted"; readonly stream: number; readonly server: number; readonly peer: string }
  | { readonly type: "received"; readonly stream: number; readonly message: Uint8Array }
  | { readonly type: "closed"; readonly stream: number; readonly reason: string | null }
  /** The peer is slow to read, or is not any more. */
  | { readonly type: "blocked"; readonly stream: number; readonly isBlocked: boolean };
