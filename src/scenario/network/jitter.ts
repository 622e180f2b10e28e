import type * as z from "zod";
import { defaults } from "../defaults.ts";
import { enumOf, filePath, hasKey, isMapping, mapping, oneOf, real, share } from "../fields.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { Problems } from "../problems.ts";
import { type FieldPath, show } from "../written.ts";
import { parseLatencies } from "./measured-latencies.ts";
import type { JitterSettings } from "./settings.ts";

const kinds = ["uniform", "normal", "lognormal", "exponential", "pareto", "empirical"] as const;

/** `network.jitter`. */
export const jitterSchema = oneOf(
  {
    none: enumOf("none"),
    uniform: mapping({
      kind: enumOf("uniform").describe("Uniform."),
      spread: share().describe("`uniform`: half-width around 1."),
    }),
    normal: mapping({
      kind: enumOf("normal").describe("Normal."),
      deviation: share().describe("`normal`: standard deviation before truncation."),
      least: share()
        .prefault(defaults.minJitter)
        .describe("`normal`: the lowest factor. Truncation is symmetric, to preserve the mean."),
    }),
    lognormal: mapping({
      kind: enumOf("lognormal").describe("Log-normal."),
      sigma: real(0, 3).describe(
        "`lognormal`: standard deviation of the logarithm, truncated four sigma below the median.",
      ),
    }),
    exponential: mapping({
      kind: enumOf("exponential").describe("A fixed part, and an exponential one on top of it."),
      share: share().describe("`exponential`: the share of the mean latency that varies."),
    }),
    pareto: mapping({
      kind: enumOf("pareto").describe("Pareto: mostly a little less than the mean, seldom much more."),
      shape: real(1.5, 100).describe(
        "`pareto`: tail exponent; up to 2 the variance is infinite. The lowest factor is 1 - 1 / shape.",
      ),
    }),
    empirical: mapping({
      kind: enumOf("empirical").describe("As measured."),
      file: filePath("a CSV file").describe(
        "`empirical`: CSV file, relative to this file, with a column `ms` or `factor`, and optionally `quantile` (0 to 1). Values are divided by their mean.",
      ),
    }),
  },
  (value) => {
    if (value === "none") return "none";
    if (!isMapping(value)) return { expected: "none or a mapping such as { kind: lognormal, sigma: 0.1 }" };
    const kind = hasKey(value, "kind") ? (value as { kind: unknown }).kind : undefined;
    const known = kinds.find((name) => name === kind);
    return (
      known ?? { expected: `a kind that is ${kinds.slice(0, -1).join(", ")} or ${kinds.at(-1)}`, found: show(kind) }
    );
  },
);

type Declared = z.output<typeof jitterSchema>;

export function resolveJitter(
  declared: Declared,
  path: FieldPath,
  { readFileAt, problems }: { readFileAt: ReadFileAt; problems: Problems },
): JitterSettings {
  if (declared === "none") return { kind: "none" };
  if (declared.kind === "normal" && declared.deviation + declared.least > 1) {
    problems.add([...path, "deviation"], 'expected at most 100 % less "least": most factors would be cut off');
  }
  if (!("file" in declared)) return declared as JitterSettings;
  return { kind: "empirical", quantiles: parseLatencies(readFileAt([...path, "file"])) };
}
