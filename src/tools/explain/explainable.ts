import { listedMetrics, traitsOf } from "../../scenario/metrics/catalog.ts";

/** The metrics and distributions that one case decides. */
export const explainable: readonly string[] = [
  ...new Set(
    listedMetrics.filter(({ name }) => isExplainable(name)).map(({ name }) => traitsOf(name).distribution ?? name),
  ),
];

export function isExplainable(metric: string): boolean {
  return traitsOf(metric).cases !== undefined;
}

/** Whether a change of a connection decides it, and not an arrival. */
export function isAboutConnections(metric: string): boolean {
  const { cases } = traitsOf(metric);
  return cases === "settling" || cases === "disconnections";
}
