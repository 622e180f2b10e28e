import { formatDuration, formatPercent } from "../../kernel/units.ts";
import type { Miss } from "../../measure/account.ts";
import type { Measurements } from "../../measure/measurements.ts";
import { evidentObstacle, obstacleOf, overload } from "./obstacles.ts";
import { formatOversized } from "./remarks.ts";
import type { ReportedScenario } from "./reported-scenario.ts";

/** Why deliveries were missed, from the account of the run. Where that shows no cause, it says what happened. */
export function causeOfMisses(run: Measurements, scenario: ReportedScenario): string {
  const { account } = run.dissemination;
  const miss = account?.misses[0];
  if (account === undefined || miss === undefined) return obstacleOf(run, scenario);
  const found = directCauseOf(run, scenario) ?? evidentObstacle(run, scenario);
  if (found !== null) return found;
  const lacked = `node ${miss.node} never got ${formatUpdate(miss)}`;
  if (miss.reason === "startedLater") return `${lacked}: it started later, and no peer sent it`;
  const fault = run.faults.find(
    ({ from, to, impact }) =>
      from <= miss.publishedAt + account.deadline &&
      (to ?? run.endTime) > miss.publishedAt &&
      (!impact?.nodes.length || impact.nodes.includes(miss.node)),
  );
  if (fault !== undefined) return `${lacked}, which was due during the ${fault.words}`;
  if (miss.reason === "cutOff") return `${lacked}: a fault had cut it off`;
  if (miss.publishedAt < (run.membership.time ?? 0)) return `${lacked}, published before all nodes knew each other`;
  if (run.policy !== undefined) return obstacleOf(run, scenario);
  const loss = scenario.network.loss > 0 ? `, but ${formatPercent(scenario.network.loss)} of packets are lost` : "";
  return `${lacked} (deadline ${formatDuration(account.deadline)}); no fault or saturated link was in the way${loss}`;
}

/** A cause that lies with the updates or their load, whatever the state of the cluster; null for none. */
export function directCauseOf(run: Measurements, scenario: ReportedScenario): string | null {
  const miss = run.dissemination.account?.misses[0];
  if (miss === undefined || miss.reason === "cutOff") return null;
  if (miss.reason === "late") return `${formatUpdate(miss)} reached node ${miss.node} after \`measure.deadline\``;
  const found = formatOversized(run, scenario) ?? (miss.reason === "saturated" ? overload(run, scenario) : null);
  if (found !== null || run.isSplit) return found;
  if (miss.reason === "expired") return `${formatUpdate(miss)} expired before it reached node ${miss.node} (\`ttl\`)`;
  if (miss.reason !== "originDown") return null;
  const fault = run.faults.find(({ from, impact }) => from >= miss.publishedAt && impact?.nodes.includes(miss.origin));
  const how = fault === undefined ? "" : ` (${fault.words})`;
  return `node ${miss.origin} went down${how} before it had passed on ${formatUpdate(miss)}`;
}

function formatUpdate({ key, publishedAt }: Miss): string {
  return `the update of ${JSON.stringify(key)} at ${formatDuration(publishedAt)}`;
}
