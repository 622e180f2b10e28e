import {
  backgrounds,
  type Release,
  type ReleaseChange,
  releaseNames,
  releases,
  steps,
} from "../../src/gossip/versions.ts";
import { exactDuration } from "../../src/kernel/units.ts";
import { outlinesAt } from "../../src/scenario/outline.ts";
import { backgroundOptions, presetOptions } from "../../src/scenario/protocol/preset-options.ts";

/** What the options mean that follow from a release and that no scenario sets. */
const rules: Readonly<Record<string, string>> = {
  dialect: "Encoding of timestamps; `v1` takes two bytes more in each info.",
  deletesOnGet: "Whether looking up an expired info deletes it.",
  ownMayBeDistant: "Whether a node may find itself to be the most distant one.",
  ratchetsClock: "Whether own infos that come back set the node's clock.",
  stallsAlone: "Whether a node without connections looks for peers although gossip has told it no other address.",
  redrawsIntervals: "Whether the jitter of the cull and stall timers is drawn for each interval, or once per process.",
  descriptorTtl: "How long a node descriptor lives.",
  descriptorFields: "The release that last changed the fields of node and store descriptors.",
  addressReuse:
    "Whether a node whose address another one has taken over counts as removed. No scenario reuses addresses.",
};

const names = releaseNames.filter((name) => name !== "greatdb").reverse();

/** docs/versions.md. */
export function versionsPage(): string {
  return `# Releases

<!-- Made by \`npm run schema\` from src/gossip/versions.ts. -->

A scenario names the release that its nodes run: \`protocol.preset\` for the protocol, \`use\` under \`workload\` for what the nodes gossip by
themselves. Every option of both can be set on its own; the [scenario reference](scenario-reference.md) lists them.

\`\`\`yaml
protocol: { preset: cockroach-25.4 }
workload:
  - use: { version: cockroach-25.4, storesPerNode: 10 }
\`\`\`

The messages have not changed since 2.1, so nodes of all releases from 2.1 on form one cluster. A group of nodes may have a \`protocol\` and a \`use\` of
its own, and the fault \`upgrade\` restarts nodes as another release.

| preset | stands for |
| --- | --- |
${names.map((name) => `| \`${name}\` | ${coversOf(name)} |`).join("\n")}
| \`greatdb\` | GreatDB, whose gossip is CockroachDB's of March 2017 to August 2018: the same as \`cockroach-2.0\` |

Below is what each release changed; ladder.md shows what that did to bytes and time. *Sure* says how far a change is backed: **A** was read in the code of that time, **B** is stated by the change
itself, **C** is inferred, as from dates or from the releases around it. Numbers are pull requests and issues of cockroachdb/cockroach. A test runs
every difference (\`test/simulation/presets.test.ts\` and \`releases.long.test.ts\`).

${names.slice(1).map(section).join("\n\n")}

## Not in the presets

- Health alerts. Store descriptors that are published ahead of their turn because of processor time, bytes written, an overload or a slow disk (24.1 on); \`storeQueries\` has the load that all releases look at.
- Patch releases that differ from their first one; the notes above name the options to set.
- What releases changed around gossip: intervals and timeouts of RPC heartbeats. \`network.keepalive\` and \`network.connectTimeout\` set them.
`;
}

type Step = { covers: string; note?: string; protocol?: Changes; background?: Changes };
type Changes = Readonly<Record<string, ReleaseChange<unknown>>>;

function stepOf(name: Release): Step {
  return steps[name as keyof typeof steps] as Step;
}

function coversOf(name: Release): string {
  const { covers, note } = stepOf(name);
  return note === undefined ? covers : `${covers}. ${note}`;
}

function section(name: Release, index: number): string {
  const before = names[index] as Release;
  const { protocol = {}, background = {} } = stepOf(name);
  const rows = [
    ...Object.entries(protocol).map((change) =>
      row(change, ["protocol"], [valuesOf(presetOptions, releases, before), valuesOf(presetOptions, releases, name)]),
    ),
    ...Object.entries(background).map((change) =>
      row(
        change,
        ["workload", "0", "use"],
        [valuesOf(backgroundOptions, backgrounds, before), valuesOf(backgroundOptions, backgrounds, name)],
      ),
    ),
  ];
  return `## ${name}

| option | before | now | sure | source | what it is |
| --- | --- | --- | :-: | --- | --- |
${rows.join("\n")}`;
}

/** Options as a scenario writes them, and the others as they are. */
function valuesOf(
  written: (release: Release) => ReadonlyMap<string, unknown>,
  all: Readonly<Record<Release, object>>,
  release: Release,
): ReadonlyMap<string, unknown> {
  return new Map([...Object.entries(all[release]), ...written(release)]);
}

function row(
  [option, [, sure, source]]: readonly [string, ReleaseChange<unknown>],
  path: readonly string[],
  [before, now]: readonly [ReadonlyMap<string, unknown>, ReadonlyMap<string, unknown>],
): string {
  const meaning = rules[option] ?? outlinesAt([...path, option])[0]?.description ?? "";
  return `| \`${option}\` | ${shown(option, before)} | ${shown(option, now)} | ${sure} | ${source} | ${meaning} |`;
}

function shown(option: string, values: ReadonlyMap<string, unknown>): string {
  const value = values.get(option);
  if (value === null || value === undefined) return "not gossiped";
  return option === "descriptorTtl" ? exactDuration(value as number) : String(value);
}
