import { type Release, releases } from "../../../src/gossip/releases/versions.ts";
import { exactDuration, exactSize } from "../../../src/kernel/units.ts";
import type { Outline } from "../../../src/scenario/outline.ts";
import { shippedProtocols } from "../../../src/scenario/protocol/registry.ts";
import { presetOptions } from "../../../src/tools/import/cockroach/software.ts";
import { reasonFor } from "./reasons.ts";

/** What a field means, what holds when it is not written, and why. */
export function explained(outline: Outline, path: string): string {
  const { description } = outline;
  const value = defaultOf(outline, path);
  if (value === "") return description;
  const reason = reasonFor(description);
  const [summary, ...details] = description.split("\n\n");
  return [`${summary} Default: ${value}.${reason === undefined ? "" : ` ${reason}`}`, ...details].join("\n\n");
}

/** In words; empty where nothing has to hold, or where what is within says it. */
export function defaultOf({ default: value, description }: Outline, path: string): string {
  if (value === undefined) return byPreset(path, description) || byVersion(path);
  const isEmpty = typeof value === "object" ? JSON.stringify(value) === "{}" : value === "";
  return isEmpty ? "" : code(value);
}

const versions = (Object.keys(releases).reverse() as Release[]).filter((name) => name !== "greatdb");
const presets = versions.map(presetOptions);

/** An option's value in one release; empty if it is no option of releases. */
export function presetDefault(release: Release, option: string): string {
  const value = presetOptions(release).get(option);
  return value === undefined ? "" : code(value);
}

/** An option of the protocol has that of its version. */
function byVersion(path: string): string {
  const [section, option] = path.split(".");
  if (section !== "protocol") return "";
  const values = presets.map((preset) => preset.get(option ?? ""));
  if (values[0] === undefined) return "";
  if (new Set(values).size === 1) return code(values[0]);
  const since = (index: number) => `from ${versions[index]!.replace("cockroach-", "")}`;
  const changes = values.flatMap((value, index) =>
    value === values[index - 1] ? [] : [index === 0 ? code(value) : `${code(value)} ${since(index)}`],
  );
  return changes.join("; ");
}

/** An option of another shipped protocol: its value in the first preset, and in those that differ. */
function byPreset(path: string, description: string): string {
  const name = path.replace(/^protocol\./, "");
  const shipped = shippedProtocols.find(({ protocol }) => protocol.options?.[name]?.description === description);
  if (shipped === undefined) return "";
  const { type } = shipped.protocol.options![name]!;
  const written = type === "duration" ? exactDuration : type === "size" ? exactSize : String;
  const presetsOf = new Map<string, string[]>();
  for (const [preset, { options }] of Object.entries(shipped.presets)) {
    const value = options[name] === undefined ? "unset" : code(written(options[name] as number));
    presetsOf.set(value, [...(presetsOf.get(value) ?? []), preset.replace(`${shipped.protocol.name}-`, "")]);
  }
  return [...presetsOf]
    .map(([value, names], index) => (index === 0 ? value : `${names.join(", ")}: ${value}`))
    .join("; ");
}

const code = (value: unknown) => `\`${typeof value === "object" ? JSON.stringify(value) : String(value)}\``;
