import { distributions } from "./catalog.ts";

/**
 * The metrics that one case decides, by the beginnings of their names; those that end with a dot stand for all their
 * statistics.
 */
export const explainable: readonly string[] = [
  "membership.time",
  "recovery.membership",
  "settled.time",
  "recovery.connections",
  "detection.connections.",
  "detection.dead.",
  "detection.returned.",
  ...distributions.filter((name) => /^dissemination\.t\d/.test(name)).map((name) => `${name}.`),
];

export function isExplainable(metric: string): boolean {
  return explainable.some((prefix) => metric.startsWith(prefix));
}

/** Whether a change of a connection decides it, and not an arrival. */
export function isAboutConnections(metric: string): boolean {
  return /^(?:settled|recovery\.connections|detection\.connections)\b/.test(metric);
}
