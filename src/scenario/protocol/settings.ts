import type { GossipOptions } from "../../gossip/releases/options.ts";
import type { Release } from "../../gossip/releases/versions.ts";
import type { OptionValue } from "../../protocol/options.ts";
import type { ModuleCode } from "../workload/settings.ts";

/** The options of a release, with those of the scenario laid over them. */
export interface ProtocolSettings extends GossipOptions {
  readonly preset: Release;
}

/** The settings of a protocol that runs on the `Protocol` interface: any but CockroachDB's. */
export interface HostedSettings {
  /** Of a user's protocol: the name of its file, or its own. */
  readonly preset: string;
  /** Of a shipped protocol: all of them, in base units. Of a user's: as written, since only its code knows their types. */
  readonly options: Readonly<Record<string, OptionValue>>;
  /** Absent from a shipped protocol. Null: the caller of `simulate` gives it. */
  readonly module?: ModuleCode | null;
  /** For `verify`: reading the real clock or random numbers ends the run. */
  readonly isStrict?: true;
}

export function isHosted<Hosted extends Pick<HostedSettings, "options">>(
  protocol: ProtocolSettings | Hosted,
): protocol is Hosted {
  return "options" in protocol;
}

/** For code that only runs of CockroachDB's protocol reach. */
export function cockroachSettings({
  protocol,
}: {
  readonly protocol: ProtocolSettings | HostedSettings;
}): ProtocolSettings {
  if (isHosted(protocol)) throw new TypeError(`expected a release of CockroachDB, found ${protocol.preset}`);
  return protocol;
}

/** The user's module that is the scenario's protocol, if there is one. */
export function protocolModuleOf({
  protocol,
}: {
  readonly protocol: ProtocolSettings | HostedSettings;
}): ModuleCode | null {
  return isHosted(protocol) ? (protocol.module ?? null) : null;
}
