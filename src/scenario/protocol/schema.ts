import * as z from "zod";
import type { OptionSpec, OptionValue } from "../../protocols/options.ts";
import { releaseSchema } from "../cockroach/schema.ts";
import { boolean, enumOf, filePath, hasKey, mapping, oneOf, real, share, size, whole } from "../fields.ts";
import { nearestName } from "../nearest-name.ts";
import { durationWithin, moduleOptions } from "./option-fields.ts";
import { shippedProtocols, shippedWith } from "./registry.ts";
import type { RegisteredProtocol } from "./rules.ts";

type Shipped = { readonly preset: string } & Readonly<Record<string, OptionValue>>;

/** `protocol` with a preset of this protocol. */
function shippedSchema({ protocol, presets }: RegisteredProtocol) {
  const options = Object.entries(protocol.options ?? {}).map(([name, spec]) => [
    name,
    optionField(spec)
      .exactOptional()
      .describe(spec.description ?? ""),
  ]);
  const described = Object.entries(presets).map(([name, { description }]) => `\`${name}\`: ${description}`);
  const fields = mapping({
    preset: enumOf(...(Object.keys(presets) as [string])).describe(described.join(" ")),
    ...Object.fromEntries(options),
  }) as z.ZodType as z.ZodType<Shipped, Shipped>;
  return fields.transform(({ preset, ...options }) => ({ shipped: preset, options }));
}

function optionField(spec: OptionSpec): z.ZodType {
  if (spec.type === "choice") return enumOf(...(spec.of as [string]));
  const { min = 0, max = Number.MAX_SAFE_INTEGER } = spec as { readonly min?: number; readonly max?: number };
  switch (spec.type) {
    case "boolean":
      return boolean();
    case "share":
      return share();
    case "integer":
      return whole(min, max);
    case "number":
      return real(min, max);
    case "size":
      return size(min, max);
    case "duration":
      return durationWithin(min, max);
  }
}

const membership = boolean()
  .exactOptional()
  .describe("Measures membership and failure detection, which your code must report. By default false.");

/** `protocol` with a user's module. */
const moduleSchema = mapping(
  {
    module: filePath("a JavaScript or TypeScript file").describe(
      "File, relative to this one, whose default export is a protocol (protocols.md). It runs only with `--allow-code`.",
    ),
    options: moduleOptions().exactOptional().describe("The module's options."),
    membership,
  },
  new Map([["preset", 'expected either "preset" or "module", found both; an empty "preset:" removes that of a base']]),
);

/** `protocol` with a user's program. */
const programSchema = mapping(
  {
    program: filePath("a JavaScript or TypeScript file").describe(
      "Experimental. File, relative to this one, whose default export starts one node with ordinary Node.js code and npm packages (programs.md). It runs only with `--allow-code`.",
    ),
    options: moduleOptions()
      .exactOptional()
      .describe("The program's `host.options`; `{node}`, `{group}` and `{site}` are substituted."),
    membership,
  },
  new Map(
    ["preset", "module"].map((key) => [
      key,
      `expected either "${key}" or "program", found both; an empty "${key}:" removes that of a base`,
    ]),
  ),
);

/** By the protocol's name, which the type does not know. */
const shippedSchemas = Object.fromEntries(
  shippedProtocols.flatMap((shipped) =>
    shipped.rules === undefined ? [[shipped.protocol.name, z.lazy(() => shippedSchema(shipped))]] : [],
  ),
) as Record<"shipped", z.ZodLazy<ReturnType<typeof shippedSchema>>>;

const allPresets = shippedProtocols.flatMap(({ presets }) => Object.keys(presets));

/** `protocol`. */
export const protocolSchema = oneOf(
  { release: releaseSchema(allPresets), ...shippedSchemas, module: moduleSchema, program: programSchema },
  (value) => {
    if (hasKey(value, "program")) return "program";
    if (hasKey(value, "module")) return "module";
    const { preset } = Object(value);
    // A misspelt preset still tells which protocol was meant, whose message will then name its presets.
    const meant = typeof preset === "string" ? nearestPreset(preset) : undefined;
    const shipped = shippedWith(meant);
    return shipped === undefined || shipped.rules !== undefined ? "release" : (shipped.protocol.name as "shipped");
  },
);

function nearestPreset(preset: string): string | undefined {
  if (allPresets.includes(preset)) return preset;
  return nearestName(preset, allPresets) ?? allPresets.find((name) => name.split("-")[0] === preset);
}

export type DeclaredProtocol = z.output<typeof protocolSchema>;
export type DeclaredHosted = Exclude<DeclaredProtocol, { preset: unknown }>;
