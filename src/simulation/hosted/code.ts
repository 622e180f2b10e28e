import type { Time } from "../../kernel/time.ts";
import type { Protocol } from "../../protocols/protocol.ts";
import type { HostedSettings } from "../../scenario/protocol/settings.ts";

/** A user's protocol, ready to run. A scenario has only its text: the runner makes this of it. */
export interface UserCode {
  /** For its declarations. */
  readonly protocol: Protocol;
  /** In base units. */
  readonly options: Record<string, unknown>;
  /** The protocol for one more run, with fresh module variables. */
  load(): Protocol;
  /** What to throw when an error of the protocol ends the run. */
  failure(error: unknown, at: { readonly node: number; readonly time: Time }): unknown;
}

/** Beside the settings and not in them, so that a scenario stays plain data. */
const codeOfSettings = new WeakMap<HostedSettings, UserCode>();

/** A copy of the settings that runs this code. */
export function withProtocolCode(settings: HostedSettings, code: UserCode): HostedSettings {
  const copy = { ...settings };
  codeOfSettings.set(copy, code);
  return copy;
}

export function attachedCode(settings: HostedSettings): UserCode {
  const code = codeOfSettings.get(settings);
  if (code === undefined) throw new Error("the protocol of the scenario has not been loaded");
  return code;
}
