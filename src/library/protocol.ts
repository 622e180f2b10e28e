import { exactDuration } from "../kernel/units.ts";
import { checkedProtocol } from "../protocols/declarations.ts";
import type { OptionValue } from "../protocols/options.ts";
import type { Host, Node, Protocol } from "../protocols/protocol.ts";
import { whyNotApplicable } from "../scenario/metrics/meaning.ts";
import { remarksOn, rulesOf } from "../scenario/protocol/choice.ts";
import { cockroachOnlyIn, withHosted } from "../scenario/protocol/hosted.ts";
import { writtenOptionsOf } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { ScenarioError } from "../scenario/scenario-error.ts";

/** A `Protocol`, whatever the types of its options and messages. */
export type AnyProtocol = Pick<Protocol, "name"> & { start(host: Host<never>, options: never): Pick<Node, "publish"> };

interface Given {
  readonly protocol?: unknown;
  readonly protocolOptions?: Readonly<Record<string, OptionValue>>;
}

/** The scenario as it runs with these options. Throws if it cannot run the given protocol. */
export function withProtocol(caller: string, scenario: Scenario, given: Given): Scenario {
  if (given.protocol === undefined) {
    if (given.protocolOptions !== undefined) throw new Error(`${caller}: protocolOptions goes with protocol`);
    const [problem] =
      scenario.invariants === "converge"
        ? rulesOf(scenario).convergenceProblems(scenario, exactDuration(scenario.duration))
        : [];
    if (problem !== undefined)
      throw new ScenarioError(
        { file: caller, line: 0, column: 0 },
        `expect.invariants: cannot be converge: ${problem}`,
      );
    return scenario;
  }
  const { name, membership = false } = checkedProtocol(given.protocol);
  const settings = { preset: name, options: given.protocolOptions ?? writtenOptionsOf(scenario), module: null };
  // The scenario was read for CockroachDB's protocol, which turns `fault.noticed` into this.
  const expect = scenario.expect.map((one) =>
    one.metric === "fault.closed" ? { ...one, metric: "fault.noticed" as const } : one,
  );
  const whole = withHosted({ ...scenario, expect }, { settings, hasMembership: membership });
  const [problem] = [
    ...cockroachOnlyIn(whole).map(([, what]) => `only CockroachDB's protocol can have ${what}`),
    ...(whole.stop !== null && !whole.cluster.descriptors ? ["`stop` needs a protocol that reports membership"] : []),
    ...whole.expect.flatMap(({ metric }) => {
      const why = whyNotApplicable(metric, whole);
      return why === null ? [] : `expect: ${metric} ${why}`;
    }),
  ];
  if (problem !== undefined) throw new Error(`${caller}: ${problem}`);
  return { ...whole, remarks: remarksOn(whole) };
}
