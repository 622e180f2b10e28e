import { second } from "../../../kernel/time.ts";
import type { Measurements } from "../../../measure/measurements.ts";
import type { Occurrences } from "../../../measure/members/policy-conduct.ts";
import { show } from "../../../scenario/written.ts";
import { countOf } from "../../format.ts";
import type { ReportedScenario } from "../reported-scenario.ts";

/**
 * What a user's policy was still doing to connections at the end, with the methods that decide it; null for nothing,
 * and without such a policy.
 */
export function policyAtWork(run: Measurements, scenario: ReportedScenario, isApart: boolean): string | null {
  if (run.policy === undefined) return null;
  const { rejected, misdialled, missedSentinel, dropped, forwarded, named } = run.policy;
  const goesOn = (tally: Occurrences) => isRecent(tally, run, scenario);
  if (goesOn(rejected)) return `the policy rejected ${countOf(rejected.count, "caller")} (\`admit\`)`;
  if (goesOn(misdialled))
    return `the policy dials ${show(misdialled.address)}, which is no node's address (\`peers\`, \`shortcut\`); \`node.nodes()\` has the addresses`;
  // Nodes that are apart miss it whatever their links do.
  if (!isApart && goesOn(missedSentinel))
    return "the sentinel expires before the next one arrives, so nodes assume that they are cut off; the policy holds it back (`dueAt`) or leaves no path for it (`keeps`)";
  const isTurnedAway = goesOn(forwarded) && goesOn(named);
  if (goesOn(dropped) && !(isTurnedAway && forwarded.count > dropped.count))
    return `the policy closed ${countOf(dropped.count, "connection")} (\`keeps\`, \`cull\`)`;
  if (isTurnedAway)
    return `the policy dials nodes that are full, which forwarded ${countOf(forwarded.count, "caller")} (\`peers\`, \`shortcut\`, \`admit\`, \`limits\`)`;
  return null;
}

/** Whether a user's policy has left nobody looking for peers. */
export function policyStoppedDialling(run: Measurements, scenario: ReportedScenario): boolean {
  return run.policy !== undefined && ![run.policy.searched, run.policy.named].some((of) => isRecent(of, run, scenario));
}

/** Whether nodes go on dialling for want of the sentinel. The regional policy does not miss one that it never had. */
export function searchesForSentinel(run: Measurements, scenario: ReportedScenario): boolean {
  if (run.policy !== undefined) return isRecent(run.policy.searched, run, scenario);
  const { protocol, groupReleases, faults } = scenario;
  const settings = [protocol, ...groupReleases.map((group) => group.protocol)];
  const isRolledBack = faults.some((fault) => fault.kind === "upgrade" && fault.policy === "shipped");
  return isRolledBack || settings.some((own) => !("policy" in own) || own.policy !== "regional");
}

/** Within the time that a dial may take, and the pause after it. */
function isRecent({ last }: Occurrences, { endTime }: Measurements, { measure, network }: ReportedScenario): boolean {
  return last !== null && endTime - last <= Math.max(measure.settle, network.connectTimeout + 3 * second);
}
