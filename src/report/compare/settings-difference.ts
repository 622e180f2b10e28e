import { formatDuration, formatRate } from "../../kernel/units.ts";
import { formatShape } from "../../scenario/overlay/overlay-words.ts";
import { shippedIn } from "../../scenario/protocol/registry.ts";
import { isCockroach } from "../../scenario/protocol/settings.ts";
import { runSettings } from "../../scenario/run-settings.ts";
import { fnv1a } from "../fnv.ts";
import { writeJson } from "../json.ts";
import type { ReportedScenario } from "../run/reported-scenario.ts";
import { visibleLine } from "../safe-text.ts";

/** One setting in which two scenarios differ, as report.json writes it. */
export interface SettingsDifference {
  /** The setting's path, such as `protocol.maxHops`. */
  readonly path: string;
  /** `nothing` where there is none. */
  readonly before: string;
  readonly after: string;
}

/** The settings that decide how a run goes and are not the same in both. */
export function settingsDifferences(
  before: ReportedScenario,
  after: ReportedScenario,
  replaced = (_scenario: ReportedScenario): object => ({}),
): SettingsDifference[] {
  const isSameProtocol = familyOf(before) === familyOf(after);
  const leaves = (one: ReportedScenario) =>
    leavesOf({
      ...runSettings(one, "invariants"),
      cluster: withOverlayNamed(one),
      protocol: asWritten(one, isSameProtocol),
      ...replaced(one),
    });
  const [a, b] = [leaves(before), leaves(after)];
  const paths = [...new Set([...a.keys(), ...b.keys()])].filter((path) => path !== "network.remarks");
  // A list that gains its first items is described by those.
  const changed = paths.filter((path) => (a.get(path) ?? "[]") !== (b.get(path) ?? "[]"));
  return changed.map((path) => ({ path, before: a.get(path) ?? "nothing", after: b.get(path) ?? "nothing" }));
}

/** For people, with one line for a fault that comes or goes. The JSON keeps the plain values. */
export function readableDifferences(one: ReportedScenario, other: ReportedScenario): SettingsDifference[] {
  const all = settingsDifferences(one, other, groupsAsWritten);
  const faults = all
    .filter(({ path, before, after }) => /^faults\.\d+\.kind$/.test(path) && [before, after].includes("nothing"))
    .map((kind) => ({ ...kind, path: kind.path.replace(/\.kind$/, "") }));
  const others = all.filter(({ path }) => !faults.some((fault) => path.startsWith(`${fault.path}.`)));
  return [...faults, ...others.map(readableDifference)];
}

/** What each group overrides, under the paths of a scenario file. */
function groupsAsWritten({ cluster, host, protocol, groupHosts = [], groupReleases }: ReportedScenario): object {
  const groups = [...new Set(cluster.places.map(({ group }) => group))].map((name) => {
    const own = groupHosts.find(({ group }) => group === name);
    const release = groupReleases.find(({ group }) => group === name);
    return {
      host: { ...own?.rates, ...overrides(host, own && { processing: own.processing }) },
      protocol: { ...overrides(protocol, release?.protocol), ...release?.background },
    };
  });
  return { groupHosts: [], groupReleases: [], "cluster.groups": groups };
}

function overrides(inherited: object, own: object = {}): object {
  const usual = leavesOf(inherited);
  return Object.fromEntries([...leavesOf(own)].filter(([path, value]) => usual.get(path) !== value));
}

function readableDifference({ path, before, after }: SettingsDifference): SettingsDifference {
  const readable = (value: string) => {
    // It comes and goes with the overlay and the protocol, so "true" would read as something the user wrote.
    if (path === "cluster.autoSentinel") return value === "true" ? "on by default" : "not used";
    return rates.test(path) && Number.isFinite(Number(value)) ? formatRate(Number(value)) : value;
  };
  return { path, before: readable(before), after: readable(after) };
}

function familyOf(scenario: ReportedScenario): string {
  return shippedIn(scenario)?.protocol.name ?? scenario.protocol.preset;
}

/** An overlay is one setting, however many connections it has. */
function withOverlayNamed({ cluster }: ReportedScenario): object {
  const { overlay } = cluster;
  if (overlay === undefined) return { ...cluster, overlay: "not fixed" };
  const digest = ["file", "edges"].includes(overlay.shape.kind) ? ` (${fnv1a(overlay.connections.join())})` : "";
  return { ...cluster, overlay: formatShape(overlay) + digest };
}

/**
 * With the paths of a scenario file. Different protocols have no options in common, so only their names are compared.
 */
function asWritten({ protocol }: ReportedScenario, withOptions: boolean): object {
  const { preset } = protocol;
  if (!withOptions) return "module" in protocol ? { module: preset } : { preset };
  if (isCockroach(protocol)) return { policy: "shipped", ...protocol };
  return protocol.module === undefined ? { preset, ...protocol.options } : protocol;
}

/** Every single value by its path, as text; lists of plain values count as one. */
function leavesOf(value: unknown, path = "", leaves = new Map<string, string>()): Map<string, string> {
  if (Array.isArray(value) && value.some((item) => typeof item === "object")) {
    for (const [index, item] of value.entries()) leavesOf(item, `${path}.${index}`, leaves);
  } else if (typeof value === "object" && value !== null && !Array.isArray(value)) {
    for (const [key, member] of Object.entries(value)) leavesOf(member, path === "" ? key : `${path}.${key}`, leaves);
  } else {
    leaves.set(path, shown(path, value));
  }
  return leaves;
}

/** Formats a value as in report.json, except that times get a unit. */
function shown(path: string, value: unknown): string {
  if (typeof value === "string") return shortened(visibleLine(value));
  if (typeof value === "number" && Number.isFinite(value) && times.test(path)) return formatDuration(value);
  const text = writeJson({ [path.slice(path.lastIndexOf(".") + 1)]: value }).replace(
    /^\{ "(?:[^"\\]|\\.)*": ([\s\S]*) \}\n$/,
    "$1",
  );
  // An infinite value is written as a word, which a report that was read back has as a string.
  return shortened(value === Number.POSITIVE_INFINITY ? text.slice(1, -1) : text);
}

function shortened(text: string): string {
  return text.length > 60 ? `${text.slice(0, 59)}…` : text;
}

const rates = /^(?:network|faults|cluster\.groups)\..*\.(?:up|down|rate)$/;

const times =
  /(?:duration|within|loopback|heartbeat|silence|Timeout|processing\.\w+|Interval|Ttl|Delay|DeadTime|joinAt|joinWithin|replay\.(?:first|last)|\.(?:settle|bin|at|every|ttl|for|restart|drain|each))$/;
