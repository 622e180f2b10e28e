import { millisecond, second } from "../../kernel/time.ts";
import type { ConfigurationToWrite, WrittenConfiguration } from "../tunable.ts";
import { type MemberlistOptions, memberlistOptions, routingDefaults } from "./options.ts";
import { memberlistPresets } from "./presets.ts";
import { type ConfiguredProgram, dskitProgram, programWith } from "./programs.ts";

type Option = keyof MemberlistOptions;

/** For a program's preset, lines that `import` reads back; for the library's own presets, Go. */
export function writeMemberlistConfiguration(toWrite: ConfigurationToWrite): WrittenConfiguration {
  const { preset, chosen } = toWrite;
  const options = { ...routingDefaults, ...toWrite.options } as MemberlistOptions;
  const usual: MemberlistOptions = {
    ...routingDefaults,
    ...memberlistPresets[preset as keyof typeof memberlistPresets].options,
  };
  const program = programWith(preset);
  const names = program === undefined ? goFields : settingsOf(program);
  // Cortex has no pool of writers, and no setting for one.
  const isSettable = (option: Option) => names.has(option) && (option !== "maxConcurrentWrites" || options[option] > 0);
  const wanted = (Object.keys(memberlistOptions) as Option[]).filter(
    (option) => chosen.includes(option) || (isSettable(option) && options[option] !== usual[option]),
  );
  const settings = wanted.flatMap((option) => {
    const name = names.get(option);
    const isDuration = memberlistOptions[option].type === "duration";
    return name === undefined ? [] : [{ name, value: options[option] ?? "", isDuration }];
  });
  const lacking = wanted.filter((option) => !names.has(option));
  const lines =
    program === undefined
      ? settings.map(inGo)
      : program === dskitProgram
        ? inYaml(settings)
        : inHcl(settings, preset.replace("consul-", "gossip_"));
  if (program === dskitProgram && options.zoneAwareRouting)
    lines.push("# also give each pod its instance_availability_zone, and the bridges `role: bridge`");
  const note = `${program === undefined ? "//" : "#"} not set here: ${lacking.join(", ")}`;
  return { program: program?.name ?? "memberlist.Config (Go)", lines: lacking.length === 0 ? lines : [...lines, note] };
}

interface ProgramSetting {
  /** A path, joined by dots. */
  readonly name: string;
  readonly value: string | number | boolean;
  readonly isDuration: boolean;
}

/** The model has only the length of a label, and whether there is a key. */
function settingsOf({ options }: ConfiguredProgram): ReadonlyMap<Option, string> {
  const plain = Object.entries(options).filter(([, option]) => option !== "labelSize" && option !== "encryption");
  return new Map(plain.map(([name, option]) => [option, name]));
}

const goFields: ReadonlyMap<Option, string> = new Map([
  ["probeInterval", "ProbeInterval"],
  ["probeTimeout", "ProbeTimeout"],
  ["indirectChecks", "IndirectChecks"],
  ["disableTcpPings", "DisableTcpPings"],
  ["awarenessMaxMultiplier", "AwarenessMaxMultiplier"],
  ["suspicionMult", "SuspicionMult"],
  ["suspicionMaxTimeoutMult", "SuspicionMaxTimeoutMult"],
  ["retransmitMult", "RetransmitMult"],
  ["gossipInterval", "GossipInterval"],
  ["gossipNodes", "GossipNodes"],
  ["gossipToTheDeadTime", "GossipToTheDeadTime"],
  ["deadNodeReclaimTime", "DeadNodeReclaimTime"],
  ["pushPullInterval", "PushPullInterval"],
  ["tcpTimeout", "TCPTimeout"],
  ["udpBufferSize", "UDPBufferSize"],
  ["compression", "EnableCompression"],
]);

const units = [
  { size: second, short: "s", constant: "Second" },
  { size: millisecond, short: "ms", constant: "Millisecond" },
] as const;

function unitOf(duration: number) {
  return units.find(({ size }) => duration % size === 0) ?? { size: 1, short: "ns", constant: "Nanosecond" };
}

/** Formats a duration for Go's `time.ParseDuration`. */
function goDuration(duration: number): string {
  const { size, short } = unitOf(duration);
  return `${duration / size}${short}`;
}

function inGo({ name, value, isDuration }: ProgramSetting): string {
  const { size, constant } = unitOf(Number(value));
  return `config.${name} = ${isDuration ? `${Number(value) / size} * time.${constant}` : value}`;
}

function inYaml(settings: readonly ProgramSetting[]): string[] {
  const line = ({ name, value, isDuration }: ProgramSetting) =>
    `  ${name.replace("memberlist.", "").replace(".", ":\n    ")}: ${isDuration ? goDuration(Number(value)) : value}`;
  return ["memberlist:", ...settings.flatMap((setting) => line(setting).split("\n"))];
}

function inHcl(settings: readonly ProgramSetting[], pool: string): string[] {
  const block = `${pool}.`;
  const line = ({ name, value, isDuration }: ProgramSetting) =>
    `${name.replace(block, "  ")} = ${isDuration ? `"${goDuration(Number(value))}"` : value}`;
  const inside = settings.filter(({ name }) => name.startsWith(block));
  return [`${pool} {`, ...inside.map(line), "}", ...settings.filter((one) => !inside.includes(one)).map(line)];
}
