import { UserError } from "../../kernel/user-error.ts";
import { asError } from "../../node/app/listeners.ts";
import { checkedProtocol, ownMetricsOf } from "../../protocols/declarations.ts";
import type { Protocol } from "../../protocols/protocol.ts";
import { suggestion } from "../../scenario/nearest-name.ts";
import { readOptions } from "../../scenario/protocol/read-options.ts";
import { type HostedSettings, isHosted } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { withProtocolCode } from "../../simulation/hosted/code.ts";
import { exportLoader } from "./default-export.ts";
import { describedError } from "./described.ts";

/** The scenario, able to run a user's protocol: `given`, or else its module. Throws `UserError` if that does not load, or does not fit the scenario. */
export function withRunnableProtocol(scenario: Scenario, given?: Protocol): Scenario {
  const settings = scenario.protocol;
  if (!isHosted(settings) || settings.module === undefined) return scenario;
  const failure = (thrown: unknown, at: Parameters<typeof describedError>[1]) => {
    const message = describedError(asError(thrown), at, settings.module ?? settings.preset);
    return Object.assign(new UserError(message), { cause: thrown });
  };
  try {
    const load = given === undefined ? loaderOf(settings) : () => given;
    const protocol = load();
    checkFit(protocol, scenario);
    const options = readOptions(protocol.options, settings.options);
    protocol.period?.(options);
    return { ...scenario, protocol: withProtocolCode(settings, { protocol, options, load, failure }) };
  } catch (error) {
    throw failure(error, null);
  }
}

/** A module is evaluated once for each run, not for each node: there may be a hundred thousand. */
function loaderOf({ module, isStrict }: HostedSettings): () => Protocol {
  if (module == null) throw new Error("this protocol runs only from code: simulate(scenario, { protocol })");
  const expected = 'a protocol as the default export: export default { name: "…", start(host) { … } }';
  const load = exportLoader(module, isStrict === true, expected);
  return () => checkedProtocol(load());
}

/** What a scenario cannot check before the code is loaded. */
function checkFit(protocol: Protocol, { cluster, expect, invariants }: Scenario): void {
  if (cluster.descriptors && !protocol.membership)
    throw new Error("the scenario has `protocol.membership`, and the protocol does not declare `membership: true`");
  if (invariants === "hold" && Object.keys(protocol.invariants ?? {}).length === 0)
    throw new Error("the scenario has `expect.invariants: hold`, and the protocol declares no `invariants`");
  const known = ownMetricsOf(protocol);
  const unknown = expect.find(({ metric }) => metric.startsWith("protocol.") && !known.includes(metric))?.metric;
  if (unknown !== undefined)
    throw new Error(`expect: the protocol has no metric ${unknown}${suggestion(unknown, known)}`);
}
