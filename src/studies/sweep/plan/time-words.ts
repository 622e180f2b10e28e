import { formatMetric } from "../../../report/format.ts";

/** "about 5 s", "at least 2 min 10 s". */
export function formatTime({
  milliseconds,
  isLowerBound,
}: {
  readonly milliseconds: number;
  readonly isLowerBound: boolean;
}): string {
  const time = formatMetric(Math.max(1, Math.ceil(milliseconds / 1000)) * 1e9, "ns");
  return `${isLowerBound ? "at least" : "about"} ${time}`;
}
