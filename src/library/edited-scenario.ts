import { createHash } from "node:crypto";
import { runSettings } from "../scenario/run-settings.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** Digests of the sections that this thread has resolved. Unlike object identity, they survive `structuredClone`. */
const resolved = new Set<string>();
/** What tells a copy of such a scenario: a spread shares its members, and a clone has its label. */
const members = new WeakSet<object>();
const labels = new Set<string>();
const warned = new Set<string>();

export function rememberResolved(scenario: Scenario): void {
  for (const [, digest] of sectionsOf(scenario)) resolved.add(digest);
  members.add(scenario.remarks);
  labels.add(labelOf(scenario));
}

/**
 * Warns of sections that a program has added or edited. Nothing checks or converts such a value, and what was derived
 * from the old one stays: a new `protocol.preset` changes none of the preset's options.
 */
export function warnOfEdits(caller: string, scenario: Scenario): void {
  // The scenario was resolved elsewhere, so there is nothing to compare it with.
  if (!members.has(scenario.remarks) && !labels.has(labelOf(scenario))) return;
  for (const [field, digest] of sectionsOf(scenario)) {
    if (resolved.has(digest) || warned.has(`${scenario.name} ${field}`)) continue;
    warned.add(`${scenario.name} ${field}`);
    process.emitWarning(
      `${caller}: \`${field}\` was changed after ${scenario.name} was resolved, and may not take full effect; change it with defineScenario or loadScenario(file, { set })`,
      { code: "GOSSIPSIM_EDITED_SCENARIO" },
    );
  }
}

function labelOf({ name, description, writtenFields }: Scenario): string {
  return JSON.stringify([name, description, writtenFields]);
}

function sectionsOf(scenario: Scenario): [field: string, digest: string][] {
  const { duration, ...sections } = runSettings(scenario);
  const { faults, workload, network } = scenario;
  // Repeated faults and recordings were cut to the duration. Without them, a new one simply takes effect.
  const isCut = faults.length > 0 || network.latencyChanges !== undefined || workload.some((item) => "replay" in item);
  return Object.entries({ ...sections, duration: isCut ? [duration, faults] : undefined })
    .filter(([, value]) => value != null && !(Array.isArray(value) && value.length === 0))
    .map((section) => [section[0], createHash("sha256").update(JSON.stringify(section)).digest("base64")]);
}
