import { loopback } from "../../gossip/peers/client.ts";
import type { PolicyFactory } from "../../gossip/policy/policy.ts";
import { pingIntervalOf } from "../../gossip/releases/versions.ts";
import { UserError } from "../../kernel/user-error.ts";
import { AppNode } from "../app/app-node.ts";
import type { App, TimeSpan } from "../app/interface.ts";
import { asError } from "../app/listeners.ts";
import { runApp } from "../app/run-app.ts";
import { fileProblem } from "../files/file-error.ts";
import { formatAddress, type HostPort } from "../grpc/address.ts";
import type { Log } from "../grpc/log.ts";
import { NetworkNode } from "../grpc/network-node.ts";
import { AddressFile } from "./address-file.ts";
import { ProcessPlatform } from "./process-platform.ts";
import type { RealNodeSettings } from "./settings.ts";

/** An application's node on a real network. */
export class RealNode extends AppNode {
  readonly platform: ProcessPlatform;
  readonly listensAt: HostPort;

  /** Resolves when the node listens. Rejects with a `UserError` if it cannot. */
  static async start(settings: RealNodeSettings): Promise<RealNode> {
    const file = settings.addressFile === null ? null : new AddressFile(settings.addressFile);
    let node: RealNode | null = null;
    let lastFailure: string | null = null;
    const log: Log = (level, event, details) => {
      if (event === "hung-up") lastFailure = `${details?.address}: ${details?.reason}`;
      if (details?.reason === loopback) node?.platform.metLoopback();
      node?.listeners.guard(() => settings.log(level, event, details));
    };
    const failed = (error: unknown) =>
      node?.fail(new Error(`internal error: ${asError(error).message}`, { cause: error }));
    const early: Error[] = [];
    const policy = settings.policy((error) => (node === null ? early.push(error) : node.listeners.report(error)));
    const network = await listening(settings.listen, listen(settings, { log, failed, policy }));
    if (early.length > 0) {
      await network.stop();
      throw early[0];
    }
    const report = (error: unknown) => node?.listeners.report(error);
    const platform = new ProcessPlatform(settings, { network, file, lastFailure: () => lastFailure, report });
    node = new RealNode(platform, network.listensAt);
    node.start();
    return node;
  }

  private constructor(platform: ProcessPlatform, listensAt: HostPort) {
    super(platform);
    this.platform = platform;
    this.listensAt = listensAt;
  }

  override async ready(options: { readonly timeout?: TimeSpan } = {}): Promise<void> {
    await super.ready(options);
  }

  override async stop(): Promise<void> {
    await super.stop();
  }

  run<Options>(app: App<Options>, options: Options = {} as Options): void {
    runApp(this, this.platform, { app, options, random: this.platform.random });
  }
}

function listen(
  settings: RealNodeSettings,
  own: { log: Log; failed: (error: unknown) => void; policy: PolicyFactory },
): Promise<NetworkNode> {
  return NetworkNode.listen({
    ...settings,
    ...own,
    nodeId: 0,
    // This node cannot tell which of two nodes at one address is alive, so it erases neither.
    options: { ...settings.protocol, addressReuse: "keep" },
    compresses: true,
    pingInterval: pingIntervalOf(settings.release) / 1e6,
  });
}

/** What `attempt` resolves to; a refusal of the system becomes a `UserError`. */
export async function listening<T>(at: HostPort, attempt: Promise<T>): Promise<T> {
  try {
    return await attempt;
  } catch (cause) {
    const error = new UserError(`cannot listen on ${formatAddress(at)}: ${fileProblem(cause)}`);
    throw Object.assign(error, { cause, code: (cause as NodeJS.ErrnoException).code });
  }
}
