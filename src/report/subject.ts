import { formatDuration } from "../kernel/units.ts";
import { elidedList, shortList } from "../kernel/words.ts";
import { namedPatterns } from "../measure/updates/measured-keys.ts";
import { shippedIn } from "../scenario/protocol/registry.ts";
import { isCockroach } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { ReportedScenario } from "./run/reported-scenario.ts";
import { visibleLine } from "./safe-text.ts";

type Simulated = Scenario | ReportedScenario;

/**
 * What was simulated: `cockroach-25.4, regional policy, no fixed topology`. Where several scenarios differ, their values
 * stand side by side: `consul-lan / dskit, ring topology`. The field `except` is left out, for a table that shows it.
 */
export function formatSubject(scenarios: readonly Simulated[], except = ""): string {
  const aspects = Object.entries(aspectsOf).map(([field, of]) =>
    field === except ? [] : [...new Set(scenarios.flatMap(of))],
  );
  const [releases, policies, overlays, ownTraffic, versions] = aspects.map((values) =>
    elidedList(values, maxValues, " / "),
  );
  return visibleLine(
    [
      ownTraffic && ownTraffic !== "without" ? `${releases} ${ownTraffic} database traffic`.trim() : releases,
      policies && policies !== "default" && `${policies} policy`,
      overlays?.replace(/(?<!fixed) topology(?= \/ )/g, ""),
      versions && versions !== "2" && `version ${versions}`,
    ]
      .filter(Boolean)
      .join(", "),
  );
}

/** What a heading leaves to `--verbose`, as plain text: the window, the measured `keys` and the simulator's choices. */
export function formatMethod(scenarios: readonly Simulated[], keys: string | null): string {
  return [
    formatWindows(scenarios),
    keys !== null && `updates of ${keys}`,
    scenarios.some(({ cluster }) => cluster.overlay?.perSeed) && "a random graph per seed",
    scenarios.length > 0 &&
      scenarios.every(lacksDescriptors) &&
      "no membership gossip (cluster.descriptors), so no start-up time or bytes",
  ]
    .filter(Boolean)
    .join("; ");
}

/** The title of a scenario's variants. Alone, a name such as "ring" would pass for one of them. */
export function variedName(scenario: string, field: string): string {
  return `scenario "${scenario}" by ${field}`;
}

export function lacksDescriptors({ protocol, cluster }: Simulated): boolean {
  return isCockroach(protocol) && !cluster.descriptors;
}

/** The measured keys, as far as the scenarios name them. */
export function formatNamedKeys(scenarios: readonly Scenario[]): string | null {
  return formatPatterns(scenarios.flatMap(namedPatterns));
}

/** `config, load:*`; null for none. */
export function formatPatterns(patterns: readonly string[]): string | null {
  const distinct = [...new Set(patterns)].map((pattern) => visibleLine(pattern, 48));
  return distinct.length === 0 ? null : shortList(distinct, maxValues);
}

/** Appends the measured keys to what was simulated. */
export function keysClause(keys: string | null): string {
  return keys === null ? "" : `; updates of ${keys}`;
}

const maxValues = 4;

const aspectsOf: Readonly<Record<string, (scenario: Simulated) => string[]>> = {
  protocol: releasesOf,
  policy: policiesOf,
  topology: overlayOf,
  // A workload of the user's replaces the release's, which can be most of the bytes.
  traffic: ({ protocol, workload }) =>
    isCockroach(protocol) ? [workload.some((item) => "use" in item) ? "with" : "without"] : [],
  version: ({ version = 2 }) => [String(version)],
};

function releasesOf({ protocol, groupReleases, faults }: Simulated): string[] {
  if (!isCockroach(protocol)) {
    const { preset, module, options } = protocol;
    return [module === undefined && options.release !== undefined ? `${preset} (${options.release})` : preset];
  }
  const upgrades = faults.flatMap((fault) => (fault.kind === "upgrade" ? fault.to : []));
  return [protocol.preset, ...groupReleases.map((group) => group.protocol.preset), ...upgrades];
}

/** A fixed overlay takes the place of a policy. */
function policiesOf({ protocol, groupReleases, faults, cluster }: Simulated): string[] {
  if (!isCockroach(protocol) || cluster.overlay !== undefined) return [];
  const upgrades = faults.flatMap((fault) => (fault.kind === "upgrade" ? (fault.policy ?? []) : []));
  return [
    ...[protocol, ...groupReleases.map((group) => group.protocol)].map(({ policy }) => policy ?? "shipped"),
    ...upgrades,
  ].map((policy) => (policy === "shipped" ? "default" : policy));
}

function overlayOf(scenario: Simulated): string[] {
  const kind = scenario.cluster.overlay?.shape.kind;
  if (kind === undefined) return ["no fixed topology"];
  const words = kind === "file" ? "topology from a file" : `${kind === "edges" ? "custom" : kind} topology`;
  return [`${words}${joinsOnly(scenario) ? " for joins" : ""}`];
}

/** Whether the protocol is known to use a fixed overlay only for its join lists. */
export function joinsOnly(scenario: Simulated): boolean {
  return scenario.cluster.overlay !== undefined && !isCockroach(scenario.protocol) && shippedIn(scenario) !== undefined;
}

type Windowed = Pick<Scenario, "measure" | "duration" | "stop">;

/** `from 5 s to 20 s`: what the rows of a scorecard cover. */
export function formatSpan({ measure: { from = 0, to }, duration, stop }: Windowed): string {
  return `from ${formatDuration(from)} to ${to === undefined && stop ? "the end" : formatDuration(to ?? duration)}`;
}

const maxSpans = 3;

/** For the heading of a scorecard. */
function formatWindows(scenarios: readonly Windowed[]): string {
  const spans = [...new Set(scenarios.map(formatSpan))];
  return `measured ${elidedList(spans, maxSpans, " / ")}`;
}
