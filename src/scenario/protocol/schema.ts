import type * as z from "zod";
import { releaseSchema } from "../cockroach/schema.ts";
import { hasKey, oneOf } from "../fields.ts";
import { nearestName } from "../nearest-name.ts";
import { moduleSchema, shippedSchema } from "./hosted-schema.ts";
import { shippedProtocols, shippedWith } from "./registry.ts";

/** By the protocol's name, which the type does not know. */
const shippedSchemas = Object.fromEntries(
  shippedProtocols.flatMap((shipped) =>
    shipped.rules === undefined ? [[shipped.protocol.name, shippedSchema(shipped)]] : [],
  ),
) as Record<"shipped", ReturnType<typeof shippedSchema>>;

/** `protocol`. */
export const protocolSchema = oneOf({ release: releaseSchema, ...shippedSchemas, module: moduleSchema }, (value) => {
  if (hasKey(value, "module")) return "module";
  const { preset } = Object(value);
  // A misspelt preset still tells which protocol was meant, whose message will then name its presets.
  const meant = typeof preset === "string" ? nearestPreset(preset) : undefined;
  const shipped = shippedWith(meant);
  return shipped === undefined || shipped.rules !== undefined ? "release" : (shipped.protocol.name as "shipped");
});

function nearestPreset(preset: string): string | undefined {
  const names = shippedProtocols.flatMap(({ presets }) => Object.keys(presets));
  if (names.includes(preset)) return preset;
  return nearestName(preset, names) ?? names.find((name) => name.split("-")[0] === preset);
}

export type DeclaredProtocol = z.output<typeof protocolSchema>;
export type DeclaredHosted = Exclude<DeclaredProtocol, { preset: unknown }>;
