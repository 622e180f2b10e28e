import * as z from "zod";
import type { ProtocolOptions } from "../../gossip/releases/options.ts";
import { optionRanges } from "../../gossip/releases/ranges.ts";
import { type Release, releaseNames, steps } from "../../gossip/releases/versions.ts";
import { defaults } from "../defaults.ts";
import {
  boolean,
  duration,
  enumOf,
  filePath,
  mapping,
  oneOf,
  positiveDuration,
  positiveDurationOr,
  share,
  whole,
} from "../fields.ts";
import { nearestName, suggestion } from "../nearest-name.ts";
import { moduleOptions } from "../protocol/option-fields.ts";
import { show } from "../written.ts";
import { policyField, policyName, regionalFields } from "./policy-schema.ts";
import { type GossipPreset, ownPreset } from "./settings.ts";

/** The releases whose protocol can be simulated, by name or by number: `cockroach-25.4`, `25.4`. */
export const version = () =>
  z.preprocess(
    releaseName,
    z.enum(releaseNames, { error: ({ input }) => unknownRelease(input) }),
  ) as z.ZodType as z.ZodType<Release, Release | number | `${number}`>;

const gossipPreset = (allPresets: readonly string[]) =>
  z.preprocess(
    releaseName,
    z.enum([...releaseNames, ownPreset], { error: ({ input }) => unknownPreset(input, allPresets) }),
  ) as z.ZodType as z.ZodType<GossipPreset, GossipPreset | number | `${number}`>;

/** A name that is no preset of any protocol ends up here. */
function unknownPreset(value: unknown, names: readonly string[]): string {
  if (typeof value !== "string" || /^(?:c[a-z]*[- ]?)?v?\d/i.test(value)) return unknownRelease(value);
  const known = `known: ${names.join(", ")}`;
  if (/gossip.?sub/i.test(value))
    return `${show(value)} is not a preset but a module, examples/protocols/gossipsub.mjs; start with "gossipsim init --template gossipsub"`;
  const nearest = nearestName(value, names);
  const hint = nearest === undefined ? known : `did you mean ${show(nearest)}?`;
  return `expected a preset, found ${show(value)}; ${hint}`;
}

/**
 * The full name for the number of a release; any other value as it is. YAML reads an unquoted 2.0 as 2, which is the
 * number of no release, so that it is refused rather than guessed.
 */
function releaseName(value: unknown): unknown {
  if (typeof value !== "string" && typeof value !== "number") return value;
  return releaseNames.find((name) => name === `cockroach-${value}`) ?? value;
}

/** Releases that behave alike share a name, so that "cockroach-23.2" is an easy mistake. */
function unknownRelease(value: unknown): string {
  const [newest] = releaseNames;
  const message = `expected a release such as ${newest}${value === undefined ? "" : `, found ${show(value)}`}`;
  if (typeof value !== "string" && typeof value !== "number") return message;
  const wanted = orderOf(String(value));
  if (wanted === null) return `${message}${suggestion(String(value), releaseNames)}`;
  const near = releaseNames.find((name) => (orderOf(name) ?? Number.POSITIVE_INFINITY) <= wanted) ?? "cockroach-1.0";
  return `${message}; did you mean ${near}${coverOf(near)}?`;
}

function coverOf(release: Release): string {
  return release === "greatdb" ? "" : `, which stands for ${steps[release].covers}`;
}

/** Grows with the number of the release in a name; null for a name without one. */
function orderOf(name: string): number | null {
  const [, major, minor = "0"] = /(\d+)(?:\.(\d+))?/.exec(name) ?? [];
  return major === undefined ? null : 100 * Number(major) + Number(minor);
}

/** One field for each option, of the same type: an option without a field does not compile. */
const options = {
  maxHops: whole(...optionRanges.maxHops)
    .exactOptional()
    .describe("Nodes more than this many hops away are dialled directly."),
  minPeers: whole(...optionRanges.minPeers)
    .exactOptional()
    .describe("Minimum of the connection limit, which applies to each direction."),
  peersRoot: whole(...optionRanges.peersRoot)
    .exactOptional()
    .describe("The connection limit grows as this root of the cluster size: 3 means the cube root."),
  resend: enumOf("ratchet", "replace")
    .exactOptional()
    .describe(
      "Whether a sender remembers what it has sent (`ratchet`), or relies on its peer's last high-water stamps (`replace`).",
    ),
  highWaterStamps: enumOf("full", "delta")
    .exactOptional()
    .describe("Whether messages carry all high-water stamps, or only those changed since the stream's last message."),
  identity: enumOf("every-request", "first-request")
    .exactOptional()
    .describe("When a client sends its address and cluster id."),
  startMarkers: boolean().exactOptional().describe("Whether the first delta of a stream repeats all node descriptors."),
  firstSend: enumOf("after-reply", "at-once").exactOptional().describe("When a client sends its first delta."),
  emptyFirstReply: boolean()
    .exactOptional()
    .describe("Whether a server sends the first delta of a stream even if it is empty."),
  clientsInterval: positiveDurationOr("off")
    .exactOptional()
    .describe("How often a node publishes its list of connections (`gossip-clients`)."),
  clientsTtl: positiveDuration().exactOptional().describe("Time to live of the `gossip-clients` key."),
  stallInterval: positiveDuration().exactOptional().describe("How often a node checks whether it is cut off."),
  bootstrapInterval: positiveDuration().exactOptional().describe("Delay between a stalled node's dials."),
  cullInterval: positiveDuration()
    .exactOptional()
    .describe("How often a node at its connection limit drops its least useful peer."),
  jitter: share().exactOptional().describe("How much the stall and cull intervals vary in either direction."),
  batchDelay: duration().exactOptional().describe("How long a sender waits to batch more updates."),
  tightenInterval: duration()
    .exactOptional()
    .describe("How long a node waits after a search for distant nodes finds none."),
  incomingSlack: whole(...optionRanges.incomingSlack)
    .exactOptional()
    .describe("How many more incoming than outgoing connections a node allows."),
  callbacks: enumOf("changed-or-redundant", "all")
    .exactOptional()
    .describe("Whether an unchanged value triggers all callbacks, or only those registered as redundant."),
  callbackWorkers: enumOf("one", "per-registration")
    .exactOptional()
    .describe("Whether a node's callbacks share one worker; see `host.callbacks`."),
  dialBreaker: oneOf({ pause: boolean(), probe: enumOf("probe") }, (value) =>
    typeof value === "boolean" ? "pause" : value === "probe" ? "probe" : { expected: "true, false or probe" },
  )
    .exactOptional()
    .describe(
      "Circuit breaker after a failed dial: back off (`true`), fail until a `probe` connects, or none (rule L1 in src/gossip/PROTOCOL.md).",
    ),
} satisfies { readonly [Name in keyof ProtocolOptions]-?: z.ZodType<ProtocolOptions[Name]> };

/** `protocol` of a group; its preset is that of the cluster unless it names one. */
export const groupProtocolSchema = mapping({
  preset: version().exactOptional().describe("The group's release, which also sets its background traffic."),
  ...options,
  policy: policyName().exactOptional().describe("The group's policy; `custom` is the cluster's module."),
  ...regionalFields,
  program: filePath("a JavaScript or TypeScript file").exactOptional().describe("Replaces `protocol.program`."),
  options: moduleOptions().exactOptional().describe("Overrides single options of `protocol.program`."),
});

/** Options of other gossip protocols that people may look for here. */
const noRounds = (key: string): [string, string] => [
  key,
  `there is no "${key}": this protocol has no rounds: nodes send new infos immediately over open connections; see "minPeers", "peersRoot" and "batchDelay"`,
];

/** `protocol` with a release of CockroachDB, or the library's node. Errors list `allPresets`. */
export const releaseSchema = (allPresets: readonly string[]) =>
  mapping(
    {
      preset: gossipPreset(allPresets)
        .prefault(defaults.preset)
        .describe(
          "The release that supplies the defaults, or `gossipsim` for the library's own node.\n\nWith `gossipsim`, the workload's values go through `addInfo`, within the library's limits, and a size of 0 calls `removeInfo`. `use` and reserved keys are ignored with a remark, since the library publishes its own `sentinel`. A group or an `upgrade` that names a release still runs library nodes, with that release's protocol.",
        ),
      ...options,
      failureTimeout: positiveDuration()
        .exactOptional()
        .describe("With the preset `gossipsim`: how long until a silent node is dropped (default: 12 s)."),
      policy: policyField,
      ...regionalFields,
    },
    new Map(["fanout", "gossipInterval", "interval", "rounds", "period", "gossipNodes"].map(noRounds)),
  );

export type DeclaredRelease = z.output<ReturnType<typeof releaseSchema>>;
