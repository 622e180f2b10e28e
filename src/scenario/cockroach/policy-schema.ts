import type * as z from "zod";
import { type RegionalSettings, regionalDefaults, regionalRanges } from "../../gossip/policy/regional/settings.ts";
import { exactDuration } from "../../kernel/units.ts";
import { enumOf, filePath, isMapping, mapping, oneOf, whole } from "../fields.ts";
import { durationWithin, moduleOptions } from "../protocol/option-fields.ts";

/** `custom` is the scenario's module, or the policy that the caller of `simulate` gives. */
export const policyName = () => enumOf("shipped", "regional", "custom");

const policyModule = mapping({
  module: filePath("a JavaScript or TypeScript file").describe(
    "File, relative to this one, whose default export is a policy. It runs only with `--allow-code`.",
  ),
  options: moduleOptions().exactOptional().describe("The module's options."),
});

/** `protocol.policy`. */
export const policyField = oneOf({ name: policyName(), module: policyModule }, (value) =>
  isMapping(value) ? "module" : "name",
)
  .exactOptional()
  .describe("Which peers nodes dial and accept, and when they send (policies.md). By default `shipped`.");

export const regionalFields = {
  rootDelay: durationWithin(...regionalRanges.rootDelay)
    .exactOptional()
    .describe(
      `With \`policy: regional\`: the minimum time between deltas from a root into its region. By default ${exactDuration(regionalDefaults.rootDelay)}.`,
    ),
  treeFanout: whole(...regionalRanges.treeFanout)
    .exactOptional()
    .describe(`With \`policy: regional\`: children per node. By default ${regionalDefaults.treeFanout}.`),
  linkTimeout: durationWithin(...regionalRanges.linkTimeout)
    .exactOptional()
    .describe(
      `With \`policy: regional\`: timeout for bypassing a silent peer. By default ${exactDuration(regionalDefaults.linkTimeout)}.`,
    ),
} satisfies { readonly [Name in keyof RegionalSettings]: z.ZodType<RegionalSettings[Name]> };
