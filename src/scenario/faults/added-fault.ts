import { assertDefined } from "../../kernel/assert.ts";
import type { Time } from "../../kernel/time.ts";
import { exactDuration } from "../../kernel/units.ts";
import { resolveNodeNames } from "../cluster/node-names.ts";
import { createContext } from "../context.ts";
import { writtenDefinition } from "../definition.ts";
import { uncompiled } from "../fields.ts";
import { Problems } from "../problems.ts";
import { isCockroach } from "../protocol/settings.ts";
import type { Scenario } from "../scenario.ts";
import { type FieldPath, plainValue, writtenAt } from "../written.ts";
import { resolveFaults } from "./faults.ts";
import { faultSchema } from "./schema.ts";
import { type Fault, hitsHubs } from "./settings.ts";

/** Reads a fault that is added to a running scenario; `at` defaults to `now`. Throws `ScenarioError`. */
export function resolveAddedFault(fields: object, scenario: Scenario, now: Time): Fault {
  const { cluster, network, duration } = scenario;
  const path = ["faults", 0];
  const tree = writtenDefinition({ duration: exactDuration(duration), faults: [{ at: `${now} ns`, ...fields }] });
  const problems = new Problems(tree);
  const { data, error } = faultSchema.safeParse(plainValue(assertDefined(writtenAt(tree, path))), uncompiled);
  for (const issue of error?.issues ?? []) problems.add([...path, ...(issue.path as FieldPath)], issue.message);
  problems.throwIfAny();
  const names = resolveNodeNames(cluster.nodes, network, cluster, problems);
  const context = createContext(tree, duration, problems);
  const [resolved] = resolveFaults(
    [assertDefined(data)],
    { count: cluster.nodes.length, names, network, context },
    scenario.faults,
  ).faults;
  if (resolved === undefined) problems.throwIfAny();
  const fault = assertDefined(resolved);
  if (fault.at < now) problems.add([...path, "at"], `it is already ${exactDuration(now)}; leave it out for now`);
  if (fault.kind === "upgrade" && !isCockroach(scenario.protocol))
    problems.add(path, "only CockroachDB's protocol can have an upgrade");
  if (hitsHubs(fault) && cluster.overlay === undefined && !isCockroach(scenario.protocol))
    problems.add(path, "only CockroachDB's protocol can have hubs without a `cluster.overlay`");
  if (fault.kind === "upgrade" && fault.policy === "custom" && scenario.customPolicy === undefined)
    problems.add(path, "the simulation has no custom policy");
  problems.throwIfAny();
  return fault;
}
