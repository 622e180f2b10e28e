import { table } from "../../../scripts/docs/blocks.mjs";
import {
  backgrounds,
  connectionTimers,
  type Release,
  type ReleaseChange,
  releaseNames,
  releases,
  steps,
} from "../../../src/gossip/releases/versions.ts";
import { exactDuration } from "../../../src/kernel/units.ts";
import { writtenOptions } from "../../../src/scenario/protocol/written-options.ts";
import { presetOptions } from "../../../src/tools/import/cockroach/software.ts";

/** Options that follow from a release and that no scenario sets, so that the scenario reference does not explain them. */
const rules: Readonly<Record<string, string>> = {
  dialect: "encoding of timestamps",
  descriptorTtl: "of node descriptors",
  addressReuse: "D4",
  dialsUnresolved: "T2, L2",
  heartbeat: "`network.keepalive`",
  connectTimeout: "`network`",
};

/** Switches whose two behaviours a rule of src/gossip/PROTOCOL.md describes. Those with equal evidence share a row. */
const switches: Readonly<Record<string, string>> = {
  deletesOnGet: "S3",
  ownMayBeDistant: "S9",
  ratchetsClock: "S5",
  stallsAlone: "Q1",
  redrawsIntervals: "M1",
};

const names = releaseNames.filter((name) => name !== "greatdb").reverse();

/** The block `presets` of docs/releases.md. */
export function presetsTable(): string {
  const covered = names.map((name) => [`\`${name}\``, coversOf(name)]);
  const greatdb = ["`greatdb`", "GreatDB, with CockroachDB's gossip of March 2017 to August 2018: the same as 2.0"];
  return table("ll", ["preset", "stands for"], [...covered, greatdb]);
}

/** The block `preset-changes` of src/gossip/PROTOCOL.md. */
export function presetChangesTable(): string {
  return table("llll", ["preset", "option", "change", "evidence"], names.slice(1).flatMap(changesOf));
}

type Step = { covers: string; note?: string; protocol?: Changes; background?: Changes; connections?: Changes };
type Changes = Readonly<Record<string, ReleaseChange<unknown>>>;

function stepOf(name: Release): Step {
  return steps[name as keyof typeof steps] as Step;
}

function coversOf(name: Release): string {
  const { covers, note } = stepOf(name);
  return note === undefined ? covers : `${covers}. ${note}`;
}

function changesOf(name: Release, index: number): string[][] {
  const [before, now] = [valuesOf(names[index]!), valuesOf(name)];
  const { protocol = {}, background = {}, connections = {} } = stepOf(name);
  const release = name.replace("cockroach-", "");
  const changes = Object.entries({ ...protocol, ...connections, ...background }).map(([option, [, sure, source]]) => ({
    option,
    evidence: source === `code of ${release}` ? sure : `${sure}: ${source}`,
  }));
  const options = changes
    .filter(({ option }) => !(option in switches))
    .map(({ option, evidence }) => [
      `\`${option}\`${option in rules ? ` (${rules[option]})` : ""}`,
      `${shown(option, before)} → ${shown(option, now)}`,
      evidence,
    ]);
  const switched = changes.filter(({ option }) => option in switches);
  const ruleRows = [...new Set(switched.map(({ evidence }) => evidence))].map((evidence) => {
    const numbers = switched.filter((one) => one.evidence === evidence).map(({ option }) => switches[option]);
    return [`rules ${numbers.sort().join(", ")}`, "see above", evidence];
  });
  return [...options, ...ruleRows].map((cells, row) => [row === 0 ? release : "", ...cells]);
}

/** Options as a scenario writes them, and the others as they are. */
function valuesOf(release: Release): ReadonlyMap<string, unknown> {
  const plain = Object.entries({ ...releases[release], ...backgrounds[release], ...connectionTimers[release] });
  return new Map<string, unknown>([
    ...plain,
    ...presetOptions(release),
    ...writtenOptions(backgrounds[release], ["workload", "0", "use"]),
  ]);
}

function shown(option: string, values: ReadonlyMap<string, unknown>): string {
  const value = values.get(option) ?? { dialsUnresolved: "none", storeChangeRule: "count" }[option];
  if (value === null || value === undefined) return "not gossiped";
  return ["descriptorTtl", "heartbeat", "connectTimeout"].includes(option)
    ? exactDuration(value as number)
    : String(value);
}
