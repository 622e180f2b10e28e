import { randomBytes } from "node:crypto";
import { fileProblem } from "../../files/file-error.ts";
import { UserError } from "../../files/user-error.ts";
import type { Tier } from "../../gossip/descriptors.ts";
import type { Release } from "../../gossip/versions.ts";
import { formatAddress, type HostPort } from "../../grpc/address.ts";
import { Random } from "../../kernel/random.ts";
import { exitCode } from "../exit-code.ts";
import type { Io } from "../io.ts";
import { readCredentials } from "./certificates.ts";
import { jsonLog } from "./log-lines.ts";
import { type Ended, NodeProcess } from "./node-process.ts";
import { StatusServer } from "./status-server.ts";

export interface NodeRequest {
  readonly listen: HostPort;
  /** The advertised address; null: the listening address. */
  readonly advertise: HostPort | null;
  /** Addresses of nodes of the cluster; none: the node makes a new cluster. */
  readonly join: readonly string[];
  /** Null: 1 in a new cluster, else the first id that is free. */
  readonly nodeId: number | null;
  readonly release: Release;
  readonly locality: readonly Tier[];
  /** Whether it publishes made-up stores and liveness records even among other nodes than its own kind. */
  readonly imitates: boolean;
  /** The address of the HTTP server; null: none. */
  readonly http: HostPort | null;
  /** The folder with the node's certificates; null: without TLS. */
  readonly certificates: string | null;
  /** The seed of all random choices; null: a random one. */
  readonly seed: string | null;
}

/** Runs a node until the program is interrupted. Throws `UserError` when it cannot listen, or cannot read its certificates. */
export async function runNode(request: NodeRequest, io: Io): Promise<number> {
  const { certificates, http, seed } = request;
  const credentials = certificates === null ? null : readCredentials(certificates, ["node"], io.cwd);
  const random = new Random(`node ${seed ?? randomBytes(8).toString("hex")}`);
  const log = jsonLog(io.err);
  const start = (listen: HostPort, life: number, ended: (reason: Ended) => void) =>
    listening(
      listen,
      NodeProcess.start({ ...request, listen, credentials, random: random.fork(`life ${life}`), log }, ended),
    );

  let end = new LifeEnd(io.interrupted);
  let node = await start(request.listen, 1, end.by);
  const listen = node.listensAt;
  log("info", "listening", { address: formatAddress(listen), advertised: node.address });
  const status = http === null ? null : new StatusServer(() => node.gossip);
  if (status !== null && http !== null) {
    log("info", "serving HTTP", { address: formatAddress(await listening(http, status.listen(http))) });
  }
  for (let life = 2, reason = await end.reason; reason !== "interrupted"; life++, reason = await end.reason) {
    log("info", "starting again", { reason });
    await node.stop();
    // So that two nodes do not choose their ids at the same time again.
    await new Promise((resolve) => setTimeout(resolve, 1000 * random.uniform()));
    end = new LifeEnd(io.interrupted);
    node = await start(listen, life, end.by);
  }
  log("info", "draining");
  await node.drain();
  status?.stop();
  return exitCode.ok;
}

/** Why a life of the node ends. */
class LifeEnd {
  readonly reason: Promise<Ended | "interrupted">;
  by: (reason: Ended) => void = () => {};

  constructor(interrupted: AbortSignal) {
    this.reason = new Promise((resolve) => {
      this.by = resolve;
      if (interrupted.aborted) resolve("interrupted");
      interrupted.addEventListener("abort", () => resolve("interrupted"), { once: true });
    });
  }
}

/** What `listening` resolves to; a refusal of the system becomes a `UserError`. */
async function listening<T>(at: HostPort, attempt: Promise<T>): Promise<T> {
  try {
    return await attempt;
  } catch (error) {
    throw new UserError(`cannot listen on ${formatAddress(at)}: ${fileProblem(error)}`);
  }
}
