import { exactDuration, parseDuration, QuantityError } from "../../../kernel/units.ts";
import {
  ConfigurationError,
  type ConfigurationText,
  type ReadConfiguration,
  type ReadSetting,
} from "../../configuration.ts";
import { type MemberlistOptions, memberlistOptions } from "../options.ts";
import type { ConfigurationEntry } from "./entry.ts";
import { hclEntries } from "./hcl.ts";
import { type ConfiguredProgram, consulProgram, dskitProgram } from "./programs.ts";
import { consulBlock, dskitBlock } from "./recognise.ts";
import { memberlistBlocks } from "./yaml-blocks.ts";

/** Reads the files of one Consul agent, or of one program built on dskit. */
export function readMemberlistConfiguration(files: readonly ConfigurationText[]): ReadConfiguration {
  const consul = files.find(({ text }) => consulBlock.test(text));
  const dskit = files.find(({ text }) => dskitBlock.test(text));
  if (consul !== undefined && dskit !== undefined && consul !== dskit)
    throw new ConfigurationError(
      { file: dskit.name, line: 1 },
      `${consul.name} is Consul's: import one program at a time`,
    );
  return dskit === undefined
    ? configurationOf(consulProgram, files.flatMap(hclEntries))
    : configurationOf(dskitProgram, files.flatMap(dskitEntries));
}

/**
 * Helm values may also have a `memberlist:` about the chart's service, so only blocks with a setting that is used
 * compete.
 */
function dskitEntries(file: ConfigurationText): ConfigurationEntry[] {
  const blocks = memberlistBlocks(file);
  const usedOf = (entries: readonly ConfigurationEntry[]) =>
    entries
      .flatMap(({ name, value }) => (Object.hasOwn(dskitProgram.options, name) ? [`${name}=${value}`] : []))
      .sort()
      .join();
  const [first, ...others] = blocks.filter(({ entries }) => usedOf(entries) !== "");
  const rival = first && others.find(({ entries }) => usedOf(entries) !== usedOf(first.entries));
  if (first !== undefined && rival !== undefined) {
    const problem = `this memberlist block differs from the one in line ${first.line}; import a file with one of them`;
    throw new ConfigurationError({ file: file.name, line: rival.line }, problem);
  }
  return blocks.filter((block) => !others.includes(block)).flatMap(({ entries }) => entries);
}

function configurationOf(program: ConfiguredProgram, entries: readonly ConfigurationEntry[]): ReadConfiguration {
  const settings = new Map<string, ReadSetting>();
  const unused: ReadConfiguration["unused"][number][] = [];
  let unrelated = 0;
  for (const entry of entries) {
    const { value, ...from } = entry;
    if (value === "null") continue;
    const option = Object.hasOwn(program.options, from.name) ? program.options[from.name] : undefined;
    if (option !== undefined) {
      const earlier = settings.get(option)?.from;
      if (earlier !== undefined) unused.push({ ...earlier, reason: `overridden by ${from.file}:${from.line}` });
      settings.set(option, { option, value: optionValue(option, entry), from });
    } else if (program.related.test(from.name)) {
      const [, reason = "the model has no such setting"] =
        program.reasons.find(([names]) => names.test(from.name)) ?? [];
      unused.push({ ...from, reason });
    } else {
      unrelated++;
    }
  }
  const assumed = [
    `what the files do not set is as in the preset ${program.preset}; command-line flags and the defaults of your release may differ`,
    "names have 8 bytes; set their real length as protocol.nameSize",
  ];
  return {
    program: program.name,
    preset: program.preset,
    settings: [...settings.values()],
    unused,
    unrelated,
    assumed,
  };
}

function optionValue(option: keyof MemberlistOptions, entry: ConfigurationEntry): string {
  const spec = memberlistOptions[option];
  const { value } = entry;
  if (value === null) return refuse(entry, "expected one value, found a list");
  // The key is a secret: it appears in no message.
  if (option === "encryption") return String(value !== "");
  if (/\$\{|\{\{/.test(value)) return refuse(entry, `${value} is filled in elsewhere; put its value here`);
  const text = value.trim();
  if (spec.type === "duration") return exactDuration(durationOf(entry, text, spec.min ?? 0));
  if (spec.type === "size") {
    const bytes = encodeURIComponent(value).replace(/%../g, "x").length;
    return bytes <= (spec.max ?? bytes) ? `${bytes} B` : refuse(entry, `longer than ${spec.max} bytes`);
  }
  if (spec.type === "integer") {
    const { min = 0, max = Number.MAX_SAFE_INTEGER } = spec;
    if (/^(?:0|[1-9]\d*)(?:\.0+)?$/.test(text) && Number(text) >= min && Number(text) <= max)
      return String(Number(text));
    return refuse(entry, `expected a whole number from ${min} to ${max}, found "${value}"`);
  }
  // Go's YAML library also reads the words of YAML 1.1.
  if (/^(?:true|yes|on|y)$/i.test(text)) return "true";
  return /^(?:false|no|off|n)$/i.test(text) ? "false" : refuse(entry, `expected true or false, found "${value}"`);
}

function durationOf(entry: ConfigurationEntry, text: string, min: number): number {
  try {
    const duration = text === "0" ? 0 : parseDuration(text);
    return duration >= min ? duration : refuse(entry, `expected at least ${exactDuration(min)}, found "${text}"`);
  } catch (error) {
    if (error instanceof QuantityError) refuse(entry, error.message);
    throw error;
  }
}

function refuse(entry: ConfigurationEntry, problem: string): never {
  throw new ConfigurationError(entry, `${entry.name}: ${problem}`);
}
