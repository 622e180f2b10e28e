import { isHousekeepingKey, isProtocolsOwn } from "../../scenario/cockroach/keys.ts";
import { regionNames } from "../../scenario/network/regions.ts";
import { isCockroach } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { wildcard } from "../../scenario/wildcard.ts";
import { applicationOf } from "../../scenario/workload/settings.ts";
import { groupOf } from "./key-group.ts";

/** Tells the user's keys from the protocol's housekeeping, and sorts them into kinds. */
export interface KeyClasses {
  /** Whether the scenario names or replays the key, or its code may have published it. */
  isUsers(key: string): boolean;
  /** Whether the workload lists the key without `{seq}`, so that there is a fixed number of its kind. */
  isFixed(key: string): boolean;
  /** Whether a run can have any key for which `isUsers` holds. */
  readonly mayHaveUsers: boolean;
  /** Whether the user's keys are what is measured, even if none is ever published. */
  readonly expectsUsers: boolean;
  /** Whether the dissemination metrics cover the key. */
  isMeasured(key: string): boolean;
  /** Which keys are measured. With `"users if any"`, all are, until a test publishes a key of its own. */
  readonly selection: "all" | "some" | "users if any";
  /** The pattern of the key's kind, such as `load:*`. */
  kindOf(key: string): string;
  /** The name under which the key's bytes are listed, such as `load`. */
  prefixOf(key: string): string;
}

type Listing = Extract<Scenario["workload"][number], { infos: unknown }>;

/** A kind of key as the scenario writes it, with a test for the keys of that kind. */
interface KeyKind {
  readonly pattern: string;
  readonly fits: (key: string) => boolean;
}

export function keyClassesOf(scenario: Scenario, hasStandInApp = false): KeyClasses {
  const { listed, replayed } = namedKeys(scenario);
  const application = applicationOf(scenario);
  const chosen = scenario.measure.keys?.map(kindOfPattern);
  const literals = new Set([...listed, ...replayed].filter((key) => !key.includes("{")));
  const templates = [...listed, ...replayed].filter((key) => key.includes("{"));
  const kindsOf = (keys: readonly string[]) => keys.map((key) => kindOfTemplate(key, scenario));
  const named = kindsOf(templates);
  const numbered = kindsOf(templates.filter((key) => groupOf(key).includes("{seq}")));
  const fixed = kindsOf(templates.filter((key) => !key.includes("{seq}")));
  const patterns = [...(application?.keys.map(kindOfPattern) ?? []), ...(chosen ?? [])];
  const kinds = [...named, ...patterns.filter(({ pattern }) => pattern !== "*")];
  const isFromCode = isCockroach(scenario.protocol)
    ? (key: string) => application !== undefined && !isHousekeepingKey(key, scenario)
    : (key: string) => !isProtocolsOwn(key);
  const isUsers = (key: string) => literals.has(key) || patternOf(key, named) !== undefined || isFromCode(key);
  const hasOwnApp = application !== undefined && !hasStandInApp;
  const isNamed = chosen !== undefined || listed.size + replayed.size > 0;
  return {
    isUsers,
    isFixed: (key) => listed.has(key) || patternOf(key, fixed) !== undefined,
    mayHaveUsers: application !== undefined || listed.size + replayed.size > 0 || !isCockroach(scenario.protocol),
    expectsUsers: hasOwnApp || (chosen === undefined && isNamed),
    isMeasured: chosen === undefined ? isUsers : (key) => patternOf(key, chosen) !== undefined,
    selection: scenario.measure.keys?.includes("*")
      ? "all"
      : isNamed || hasOwnApp || scenario.stop?.timeHousekeeping === false
        ? "some"
        : "users if any",
    kindOf(key) {
      const kind = listed.has(key) ? key : (patternOf(key, kinds) ?? patternByPrefix(key));
      // `measure.keys` may choose only a part of a kind.
      return chosen === undefined || patternOf(kind, chosen) !== undefined ? kind : (patternOf(key, chosen) ?? kind);
    },
    prefixOf: (key) => groupOf(patternOf(key, numbered) ?? key),
  };
}

/** The patterns of the measured keys that are known before a run: all but those that code publishes. */
export function namedPatterns(scenario: Scenario): readonly string[] {
  const { listed, replayed } = namedKeys(scenario);
  const ofReplay = [...replayed].map((key) => (key.includes("{") ? patternOfTemplate(key) : patternByPrefix(key)));
  return scenario.measure.keys ?? [...new Set([...[...listed].map(patternOfTemplate), ...ofReplay])];
}

/** The patterns of the keys that the workload lists, and that are not among the `published` kinds. */
export function unpublishedPatterns(
  { workload }: { readonly workload: readonly (Listing | object)[] },
  published: readonly string[],
): string[] {
  const listed = workload.flatMap((item) => ("infos" in item ? item.infos.map(({ key }) => key) : []));
  return listed
    .filter((key) => !isProtocolsOwn(key))
    .map(patternOfTemplate)
    .filter((pattern) => !published.includes(pattern));
}

function namedKeys({ workload }: Scenario): Record<"listed" | "replayed", ReadonlySet<string>> {
  const keysOf = (infos: readonly { readonly key: string }[]) =>
    new Set(infos.map(({ key }) => key).filter((key) => !isProtocolsOwn(key)));
  return {
    listed: keysOf(workload.flatMap((item) => ("infos" in item ? item.infos : []))),
    replayed: keysOf(workload.flatMap((item) => ("replay" in item ? item.replay : []))),
  };
}

function patternOf(key: string, kinds: readonly KeyKind[]): string | undefined {
  return kinds.find(({ fits }) => fits(key))?.pattern;
}

function kindOfPattern(pattern: string): KeyKind {
  return { pattern, fits: wildcard(pattern) };
}

/** The kind of a template's keys. Its test is stricter than its pattern: `{site}:{node}` must not match `node:1`. */
export function kindOfTemplate(template: string, { network, cluster }: Scenario): KeyKind {
  const anyOf = (names: readonly string[]) => `(?:${[...new Set(names)].map(RegExp.escape).join("|")})`;
  const parts = template.split(/(\{\w+\})/).map((part) => {
    if (part === "{site}" || part === "{region}") return anyOf(regionNames(network));
    if (part === "{zone}") return anyOf(network.sites);
    if (part === "{group}") return anyOf(cluster.nodes.map(({ group }) => group));
    return part.startsWith("{") ? "\\d+" : RegExp.escape(part);
  });
  const expression = new RegExp(`^${parts.join("")}$`);
  return { pattern: patternOfTemplate(template), fits: (key) => expression.test(key) };
}

export function patternOfTemplate(template: string): string {
  return template.replace(/(?:\{\w+\})+/g, "*");
}

/** Guesses the pattern of a key without a template: what follows its first separator varies, or else its digits on. */
function patternByPrefix(key: string): string {
  const separator = key.search(/[:/]/);
  const end = separator < 0 ? key.search(/\d/) : separator + 1;
  return end < 0 ? key : `${key.slice(0, end)}*`;
}
