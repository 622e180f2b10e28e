import type { Scenario } from "./scenario.ts";

/**
 * The fields that describe or judge runs, and do not change the events of any seed. A caller that also depends on what
 * is measured or reported keeps some of them.
 */
const inertFields = [
  "name",
  "description",
  "assumed",
  "seeds",
  "expect",
  "invariants",
  "tolerances",
  "gate",
  "scorecard",
  "timedShares",
  "faultTargets",
  "endlessFaults",
  "nodeNames",
  "remarks",
  "overlayRemarks",
  "version",
  "oldDefaults",
  "writtenFields",
] as const satisfies readonly (keyof Scenario)[];

type InertField = (typeof inertFields)[number];

/** The fields that affect a run, and those in `kept`. They stay in their order, on which digests depend. */
export function runSettings<Whole extends object, Kept extends InertField = never>(
  scenario: Whole,
  ...kept: Kept[]
): Omit<Whole, Exclude<InertField, Kept>> {
  const dropped = new Set<string>(inertFields);
  for (const field of kept) dropped.delete(field);
  const settings = Object.fromEntries(Object.entries(scenario).filter(([field]) => !dropped.has(field)));
  // Rewording a remark must not change a digest.
  if (settings.network !== undefined) settings.network = { ...settings.network, remarks: [] };
  return settings as Whole;
}

/**
 * A run's result holds the violated invariants, the times to added shares and the deliveries after its end, and names
 * the targets of its faults.
 */
export const shownInResults = ["invariants", "faultTargets", "timedShares", "endlessFaults"] as const;
