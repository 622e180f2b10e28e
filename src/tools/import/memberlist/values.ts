import { exactDuration, parseDuration, QuantityError } from "../../../kernel/units.ts";
import { type MemberlistOptions, memberlistOptions } from "../../../protocols/memberlist/options.ts";
import { type ConfigEntry, isIndex, refuse } from "./entry.ts";
import type { Findings } from "./findings.ts";

/**
 * Fills in `${VAR}`, `$(VAR)`, `${VAR:-default}` and Mimir's `${VAR:default}` from a container's environment or the
 * default. Our own environment is never read.
 */
export function expanded(text: string, environment: ReadonlyMap<string, string>): string {
  return text.replace(
    /\$\{(\w+)(?:(?::[-=]?|[-=])([^{}]*))?\}|\$\((\w+)\)/g,
    (whole, name?: string, fallback?: string, inArgument?: string) =>
      environment.get(name ?? inArgument ?? "") ?? fallback ?? whole,
  );
}

export function isUnknown({ value }: ConfigEntry): boolean {
  return /\$[{(A-Z]|\{\{/.test(value ?? "");
}

/** A setting as a scenario writes the option. A size is the length of the value. */
export function optionValue(option: keyof MemberlistOptions, entry: ConfigEntry): string {
  const spec = memberlistOptions[option];
  if (spec.type === "duration") return exactDuration(durationOf(entry, spec.min));
  // dskit starts at least one writer.
  if (option === "maxConcurrentWrites") return String(Math.max(1, wholeNumberOf(entry, 0, 1000)));
  if (spec.type === "integer") return String(wholeNumberOf(entry, spec.min, spec.max));
  if (spec.type !== "size") return String(booleanOf(entry));
  const bytes = encodeURIComponent(textOf(entry).replace(/\p{Cs}/gu, "?")).replace(/%../g, "x").length;
  return bytes <= (spec.max ?? bytes) ? `${bytes} B` : refuse(entry, `longer than ${spec.max} bytes`);
}

export function wholeNumberOf(entry: ConfigEntry, min = 0, max = 100_000): number {
  const text = textOf(entry);
  if (/^(?:0|[1-9]\d*)(?:\.0+)?$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  return refuse(entry, `expected a whole number from ${min} to ${max}, found "${text}"`);
}

/** Go's YAML library also reads the words of YAML 1.1, and its flags 0 and 1. */
export function booleanOf(entry: ConfigEntry): boolean {
  const text = textOf(entry);
  if (/^(?:true|yes|on|y|1)$/i.test(text)) return true;
  return /^(?:false|no|off|n|0)$/i.test(text) ? false : refuse(entry, `expected true or false, found "${text}"`);
}

export function durationOf(entry: ConfigEntry, min = 0): number {
  const text = textOf(entry);
  try {
    const duration = text === "0" ? 0 : parseDuration(text);
    return duration >= min ? duration : refuse(entry, `expected at least ${exactDuration(min)}, found "${text}"`);
  } catch (error) {
    if (error instanceof QuantityError) refuse(entry, error.message);
    throw error;
  }
}

function textOf(entry: ConfigEntry): string {
  return isIndex(entry.path.at(-1)) ? refuse(entry, "expected one value, found a list") : (entry.value ?? "").trim();
}

export const autoscalingAssumption = "autoscaled components run at their minimum size";

/** Null where the count is missing or a placeholder. */
export function replicaCount(replicas: ConfigEntry | undefined, findings: Findings): number | null {
  if (replicas === undefined) return null;
  const entry = { ...replicas, value: expanded(replicas.value ?? "", new Map()) };
  if (isUnknown(entry)) {
    findings.skip(entry, "its value is filled in elsewhere");
    return null;
  }
  if (entry.value !== replicas.value)
    findings.guess("size", `${replicas.value} takes its default, since no environment or .env file is read`);
  if (entry.name.includes("minReplica")) findings.guess("size", autoscalingAssumption);
  return wholeNumberOf(findings.use(entry));
}
