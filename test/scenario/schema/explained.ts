import { type Release, releases } from "../../../src/gossip/releases/versions.ts";
import { presetOptions } from "../../../src/scenario/cockroach/preset-options.ts";
import type { Outline } from "../../../src/scenario/outline.ts";
import { reasonFor } from "./reasons.ts";

/** What a field means, what holds when it is not written, and why. */
export function explained(outline: Outline, path: string): string {
  const { description } = outline;
  const value = defaultOf(outline, path);
  if (value === "") return description;
  const reason = reasonFor(description);
  return `${description} Default: ${value}.${reason === undefined ? "" : ` ${reason}`}`;
}

/** In words; empty where nothing has to hold, or where what is within says it. */
export function defaultOf({ default: value }: Outline, path: string): string {
  if (value === undefined) return byVersion(path);
  const isEmpty = typeof value === "object" ? JSON.stringify(value) === "{}" : value === "";
  return isEmpty ? "" : code(value);
}

const versions = (Object.keys(releases).reverse() as Release[]).filter((name) => name !== "greatdb");
const presets = versions.map(presetOptions);

/** An option of the protocol has that of its version. */
function byVersion(path: string): string {
  const [section, option] = path.split(".");
  if (section !== "protocol") return "";
  const values = presets.map((preset) => preset.get(option ?? ""));
  if (values[0] === undefined) return "";
  if (new Set(values).size === 1) return code(values[0]);
  const since = (index: number) => `from ${versions[index]!.replace("cockroach-", "")}`;
  const changes = values.flatMap((value, index) =>
    value === values[index - 1] ? [] : [`${code(value)} ${since(index)}`],
  );
  return changes.join(", ");
}

const code = (value: unknown) => `\`${typeof value === "object" ? JSON.stringify(value) : String(value)}\``;
