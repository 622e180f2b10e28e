import { stranded } from "../../../src/cockroach/invariants/convergence.ts";
import { type Release, releaseNames, releases } from "../../../src/gossip/releases/versions.ts";
import { Random } from "../../../src/kernel/random.ts";
import { type Duration, millisecond, second } from "../../../src/kernel/time.ts";
import { durability } from "../../../src/measure/readable/lost-keys.ts";
import { recoveryOf, spread } from "../../../src/scenario/cockroach/recovery.ts";
import { messageMarks } from "../../../src/scenario/message-marks.ts";
import { shapes } from "../../../src/scenario/overlay/shapes.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { ScenarioError } from "../../../src/scenario/scenario-error.ts";
import { localityOf, noMix, regionalMix } from "./random-policies.ts";
import { WorldRng } from "./world-rng.ts";

/** A small random cluster with random faults, for finding defects of the protocol and of the simulation. */
export interface RandomWorld {
  /** A scenario file without references to others. */
  readonly text: string;
  readonly wire: "counted" | "encoded";
}

/** The parts of a scenario, each as it is written. */
interface Parts {
  readonly cluster: string;
  readonly join: string;
  /** Null where the cluster organizes itself. */
  readonly overlay: string | null;
  readonly start: string;
  readonly network: readonly string[];
  readonly host: readonly string[];
  readonly protocol: readonly string[];
  readonly workload: readonly string[];
  readonly faults: readonly string[];
}

/**
 * A node that was down for so long has lost the lease of range 1 (src/cockroach/workload/background.ts), in the
 * releases with the shortest.
 */
const leaseDuration = 6_000;
const maxFault = 25_000;

/** After the cluster must have converged: it may be culled apart at that very moment. */
const margin: Duration = 10 * second;

/**
 * The world of a seed. It must converge unless it strands nodes (`isDefect`), except for one in ten that may fall apart
 * for good. With `regional`, some or all nodes run that policy, some or all of the time.
 */
export function randomWorld(seed: number, policy?: "regional"): RandomWorld {
  const random = new Random(`world ${seed}`);
  const rng = (label: string) => new WorldRng(random.fork(label));
  const { nodes, mayProbe, ...parts } = healing(rng, policy === "regional");
  const name = `world-${seed}`;
  const wire = rng("wire").chance(0.3) ? "encoded" : "counted";
  const checked = withoutIdleFaults(parts, name);
  const { from: earliest, wayBack } = recoveryOf(scenarioOf(checked, name));
  // Behind a probing breaker, each address takes two dials.
  const from = earliest + (mayProbe && parts.overlay === null ? wayBack : 0);
  const late = `{ key: "late:{node}", from: all, at: ${Math.floor((from - spread) / 1e6)} ms, size: 8 B }`;
  const healed = { ...checked, workload: [...checked.workload, late] };
  const duration = `${Math.ceil((from + margin) / 1e6)} ms`;
  if (!rng("fate").chance(0.1)) return { text: textOf(healed, { name, duration, expected: "converge" }), wire };
  const lost = withoutIdleFaults(forlorn(healed, nodes, rng("forlorn")), name);
  return { text: textOf(lost, { name, duration, expected: "hold" }), wire };
}

/**
 * Whether a world's failure counts. The protocol does not promise that stranded nodes find the others again, nor that a
 * key outlives all its holders.
 */
export function isDefect({ text }: { readonly text: string }): boolean {
  return !text.includes(stranded) && !text.includes(`${durability}: `);
}

function healing(
  rng: (label: string) => WorldRng,
  isRegional: boolean,
): Parts & { readonly nodes: number; readonly mayProbe: boolean } {
  const size = rng("size");
  const nodes = isRegional ? regionalSizeOf(size) : sizeOf(size);
  const groups = nodes >= 2 && size.chance(0.4);
  const policies = isRegional ? regionalMix(rng("policies"), groups) : noMix;
  const overlay = isRegional ? null : overlayOf(rng("overlay"), nodes);
  // Nodes that look for peers publish their `gossip-clients` info for each attempt. In a large cluster that can become a
  // storm, which takes hours to simulate.
  const mayPublishClients = nodes <= 16 || overlay !== null;
  const changesPolicy = policies.upgrades.length > 0;
  const software = releasesOf(rng("releases"), { hasGroups: groups, changesPolicy, mayPublishClients });
  const { preset, ofGroup, upgrade } = software;
  const sentinel = sentinelOf(rng("sentinel"), software);
  const start = size.of([0, 100, size.between(0, 3_000)]);
  const network = networkOf(rng("network"), nodes, isRegional);
  const join = joinOf(rng("join"), nodes, sentinel.exists);
  // If all nodes know node 1, any other node may go down for good.
  const mortal = overlay === null && (join === "first" || join.startsWith("{ nodes"));
  const persist = rng("persist").chance(0.5);
  // When a lease moves, several nodes publish the sentinel. A node that cleans up its bootstrap addresses (H3) may then
  // keep only those of its own part, and the parts never find each other
  // (test/cockroach/invariants/known-limits.test.ts).
  const maxCrash = sentinel.moves && persist ? leaseDuration - 1_000 : maxFault;
  const first = Math.ceil(nodes / 2);
  const site = network.hasSites ? ", site: even" : "";
  const ownOptions = [...(ofGroup === null ? [] : [`preset: ${ofGroup}`]), ...policies.ofGroup];
  const own = ownOptions.length === 0 ? "" : `, protocol: { ${ownOptions.join(", ")} }`;
  const upgrades = upgradesOf(upgrade, policies.upgrades, rng("upgrade"), nodes);
  const locality = isRegional ? localityOf(rng("locality"), { nodes, groups, hasSites: network.hasSites }) : "";
  const stalled = sentinel.exists ? "" : ", autoSentinel: false";
  const faults = [...faultsOf(rng("faults"), { nodes, groups, mortal, after: 500, maxCrash }), ...upgrades];
  return {
    nodes,
    overlay,
    mayProbe: [preset, ofGroup, upgrade].some(
      (release) => release !== null && releases[release].dialBreaker === "probe",
    ),
    cluster: groups
      ? `groups: [{ name: a, nodes: ${first}${site} }, { name: b, nodes: ${nodes - first}${site}${own} }]${locality}${stalled}`
      : `nodes: ${nodes}${locality}${stalled}`,
    join,
    start: `{ within: ${start} ms, ids: at-start, dialSelf: true }`,
    network: network.options,
    host: [...hostOf(rng("host"), persist), ...coresOf(rng("cores")), ...refusalsOf(rng("refusals"))],
    protocol: [...protocolOf(rng("protocol"), software, nodes), ...policies.ofCluster],
    workload: [...sentinel.items, ...workloadOf(rng("workload"), nodes)],
    faults,
  };
}

/** A tree needs some nodes to have a shape; with heartbeats, many take long to simulate. */
function regionalSizeOf(rng: WorldRng): number {
  return rng.chance(0.35) ? rng.between(6, 12) : Math.min(sizeOf(rng), 16);
}

function sizeOf(rng: WorldRng): number {
  return rng.chance(0.06)
    ? rng.of([rng.between(8, 16), rng.between(8, 16), rng.between(17, 40)])
    : rng.of([rng.between(1, 3), rng.between(2, 5), rng.between(4, 7)]);
}

/** The cluster's release, and others that its second group runs or that an upgrade or rollback leads to. */
interface Software {
  readonly preset: Release;
  readonly ofGroup: Release | null;
  readonly upgrade: Release | null;
  readonly mayPublishClients: boolean;
}

function releasesOf(
  rng: WorldRng,
  { hasGroups, changesPolicy, mayPublishClients }: Record<"hasGroups" | "changesPolicy" | "mayPublishClients", boolean>,
): Software {
  const preset = rng.chance(0.3) ? "cockroach-2.1" : rng.of(releaseNames);
  const publishesClients = (release: Release) => Number.isFinite(releases[release].clientsInterval);
  // `clientsInterval: off` reaches the nodes of another release only if it differs from the preset's value.
  const others = releaseNames.filter(
    (other) => mayPublishClients || publishesClients(preset) || !publishesClients(other),
  );
  return {
    preset,
    ofGroup: hasGroups && rng.chance(0.7) ? rng.of(others) : null,
    upgrade: rng.chance(0.1) ? rng.of(others) : changesPolicy ? preset : null,
    mayPublishClients,
  };
}

/** A rollback may begin before the upgrade has ended. */
function upgradesOf(release: Release | null, policies: readonly string[], rng: WorldRng, nodes: number): string[] {
  if (release === null) return [];
  const targets = policies.length === 0 ? [release] : policies.map((policy) => `${release}, policy: ${policy}`);
  return targets.map((target, index) => upgradeTo(target, rng, { nodes, after: 10_000 * index }));
}

function upgradeTo(release: string, rng: WorldRng, { nodes, after }: { nodes: number; after: number }): string {
  const times = `at: ${after + rng.between(500, 10_000)} ms, each: ${rng.between(100, Math.ceil(12_000 / nodes))} ms`;
  return `{ upgrade: { to: ${release} }, ${times}, drain: ${rng.between(0, 500)} ms, restart: ${rng.between(50, 2_000)} ms }`;
}

function overlayOf(rng: WorldRng, nodes: number): string | null {
  const kinds = [...shapes.keys()].filter((kind) => nodes <= 10 || kind !== "full-mesh");
  return rng.chance(0.2) ? rng.of(kinds) : null;
}

/** Parts that know only themselves, each with a sentinel of its own; nodes and links that never come back. */
function forlorn(parts: Parts, nodes: number, rng: WorldRng): Parts {
  // A node that is down for good cannot go down again.
  const isEnd = (fault: string) => /^{ (crash|stop):/.test(fault);
  const ends = parts.faults.filter(isEnd).length;
  const eternal = (fault: string) =>
    rng.chance(0.3) && (ends === 1 || !isEnd(fault))
      ? fault.replace(/, (for|restart): \d+ ms(, memory: \w+)?/, "")
      : fault;
  const sentinel = (item: string) =>
    item.includes("key: sentinel")
      ? `{ key: sentinel, from: [1, ${nodes}], at: ${rng.between(0, 2_000)} ms, size: 16 B }`
      : item;
  return {
    ...parts,
    join: nodes > 1 && rng.chance(0.5) ? `{ random: ${rng.between(1, nodes - 1)} }` : parts.join,
    workload: parts.workload.map(sentinel),
    faults: parts.faults.map(eternal),
  };
}

/** Random faults may hit a node that is down already, which a scenario refuses. */
function withoutIdleFaults(parts: Parts, name: string): Parts {
  try {
    scenarioOf(parts, name);
    return parts;
  } catch (error) {
    const mistakes = error instanceof ScenarioError ? error.mistakes : [];
    const idle = mistakes.find(({ problem }) => problem.includes(messageMarks.downAlready));
    const [, index] = /^faults\.(\d+)/.exec(idle?.problem ?? "") ?? [];
    if (index === undefined) throw error;
    return withoutIdleFaults({ ...parts, faults: parts.faults.toSpliced(Number(index), 1) }, name);
  }
}

/** Long enough for all faults. */
const anyDuration = "1 h";

function scenarioOf(parts: Parts, name: string): Scenario {
  return parseScenario({
    file: name,
    text: textOf(parts, { name, duration: anyDuration, expected: "hold" }),
    read: (path) => {
      throw new Error(`a random world reads no files, not ${path}`);
    },
  });
}

function textOf(
  { cluster, join, overlay, start, network, host, protocol, workload, faults }: Parts,
  { name, duration, expected }: { readonly name: string; readonly duration: string; readonly expected: string },
): string {
  const list = (name: string, items: readonly string[]) =>
    items.length === 0 ? [] : [`${name}:`, ...items.map((item) => `  - ${item}`)];
  return [
    `name: ${name}`,
    `duration: ${duration}`,
    `cluster: { ${cluster}, ${overlay === null ? `join: ${join}` : `overlay: ${overlay}`}, start: ${start} }`,
    `network: { ${network.join(", ")} }`,
    `host: { ${host.join(", ")} }`,
    `protocol: { ${protocol.join(", ")} }`,
    ...list("workload", workload),
    ...list("faults", faults),
    `expect: { invariants: ${expected} }`,
    "",
  ].join("\n");
}

function protocolOf(rng: WorldRng, { preset, ofGroup, upgrade, mayPublishClients }: Software, nodes: number): string[] {
  const usual = releases[preset];
  // Nodes of another release keep only the options that differ from the preset's, so these must suit every release.
  const isMixed = ofGroup !== null || upgrade !== null;
  const resend = isMixed ? null : rng.of([null, null, "ratchet", usual.highWaterStamps === "full" ? "replace" : null]);
  const ratchet = !isMixed && (resend ?? usual.resend) === "ratchet";
  // The time to converge grows with nodes and timers, and a large cluster takes long to simulate.
  const longest = nodes > 16 ? 600 : 3_000;
  const keepsStall = !isMixed && usual.stallInterval <= longest * millisecond && rng.chance(0.5);
  const stall = keepsStall ? usual.stallInterval / millisecond : rng.between(500, longest) + 0.5;
  const bootstrap = nodes <= 16 && rng.chance(0.5) ? 1_000 : rng.between(200, Math.min(longest, 2_000));
  const options = rng.some(0.3, [
    `maxHops: ${rng.between(2, 8)}`,
    `minPeers: ${rng.between(2, 5)}`,
    `peersRoot: ${rng.between(2, 4)}`,
    ...(ratchet ? [`highWaterStamps: ${rng.of(["full", "delta", "delta"])}`] : []),
    `identity: ${rng.of(["every-request", "first-request"])}`,
    `startMarkers: ${rng.of(["true", "false"])}`,
    `firstSend: ${rng.of(["after-reply", "at-once"])}`,
    `emptyFirstReply: ${rng.of(["true", "false"])}`,
    `cullInterval: ${rng.between(5, 60)} s`,
    `jitter: ${rng.between(0, 100)} %`,
    `batchDelay: ${rng.between(0, 50)} ms`,
    `tightenInterval: ${rng.between(0, 2_000)} ms`,
    `incomingSlack: ${rng.between(0, 3)}`,
    `callbacks: ${rng.of(["changed-or-redundant", "all"])}`,
  ]);
  const clients = rng.between(nodes > 16 ? 6_000 : 1_000, 8_000);
  const timers = [
    `stallInterval: ${stall} ms`,
    `bootstrapInterval: ${bootstrap} ms`,
    rng.of([
      "clientsInterval: off",
      ...(mayPublishClients ? [`clientsInterval: ${clients} ms, clientsTtl: ${2 * clients} ms`] : []),
    ]),
  ];
  const named = [`preset: ${preset}`, ...(resend === null ? [] : [`resend: ${resend}`])];
  return [...named, ...options, ...timers];
}

/** The publisher of the sentinel: one node at a time, as range 1 has one lease holder. */
function sentinelOf(
  rng: WorldRng,
  { preset, ofGroup, upgrade }: Software,
): { items: string[]; exists: boolean; moves: boolean } {
  if (rng.chance(0.5)) {
    const use = rng.chance(0.7) ? preset : "cockroach-2.1";
    // The time to converge follows from the cluster's release, and others have sentinels that live for minutes.
    const ttl = ofGroup === null && upgrade === null ? "" : ", sentinelTtl: 5 s";
    const stores = `storesPerNode: ${rng.between(0, 2)}, storeSize: ${rng.between(0, 600)} B`;
    return {
      items: [`{ use: { version: ${use}, ${stores}${ttl} } }`],
      exists: true,
      moves: true,
    };
  }
  const every = rng.between(500, 4_000);
  const items = [
    `{ key: sentinel, from: 1, every: ${every} ms, ttl: ${2 * every} ms, size: 16 B }`,
    `{ key: cluster-id, from: 1, every: ${every} ms, size: 16 B }`,
  ];
  return rng.chance(0.8) ? { items, exists: true, moves: false } : { items: [], exists: false, moves: false };
}

/**
 * Graphs of addresses along which every part of a cluster finds the one with the sentinel: it alone does not look for
 * others. Where each node knows some others, a part may know only itself; so each knows all, or half of them where
 * there is no sentinel and everybody looks.
 */
function joinOf(rng: WorldRng, nodes: number, sentinel: boolean): string {
  const others = rng.sample(
    Array.from({ length: nodes - 1 }, (_, index) => index + 2),
    rng.between(0, 2),
  );
  const random =
    nodes === 1 ? [] : [`{ random: ${sentinel ? nodes - 1 : rng.between(Math.ceil(nodes / 2), nodes - 1)} }`];
  return rng.of(["first", "ring", "line", `{ nodes: [${[1, ...others].join(", ")}] }`, ...random]);
}

function networkOf(rng: WorldRng, nodes: number, isRegional: boolean) {
  const names = ["p", "q", "r", "s"].slice(0, rng.between(2, Math.min(4, Math.max(2, nodes))));
  // Clients that find all nodes full bounce between them as fast as the network lets them (rule N1): in a large
  // cluster, not too fast.
  const large = nodes > 7;
  const latency = rng.of(
    large
      ? [rng.between(20_000, 200_000)]
      : [rng.between(100, 2_000), rng.between(1_000, 40_000), rng.between(20_000, 200_000)],
  );
  const sites = (isRegional ? rng.chance(0.25) : large || rng.chance(0.5))
    ? `{ latency: ${latency} us }`
    : `{ names: [${names.join(", ")}], latency: ${latency} us, within: ${rng.between(50, 1_000)} us }`;
  // Long enough for the slowest heartbeat: a connection that dies of jitter would be one more fault.
  const slow = Math.ceil((30 * latency) / 1_000);
  const silence = Math.max(rng.of([6_000, rng.between(1_000, 6_000)]), slow);
  const heartbeat = Math.round(silence / rng.of([2, 3]));
  // Three round trips of a handshake and their jitter fit in.
  const connectTimeout = Math.max(rng.between(1_000, 6_000), slow);
  const options = rng.some(0.5, [
    `jitter: { kind: lognormal, sigma: ${rng.between(1, 5) / 10} }`,
    `host: { up: ${rng.between(5, 1_000)} Mbit/s, down: ${rng.between(5, 1_000)} Mbit/s }`,
    `transport: ${rng.of(["grpc", "grpc-tls", "none", "{ kind: grpc, compression: snappy }", "{ kind: grpc, acknowledgements: false, heartbeats: false }"])}`,
    `writeQuota: ${rng.of([1, 1_000, 4_096, 65_536])} B`,
    `loopback: ${rng.between(1, 1_000)} us`,
    `loss: ${rng.between(1, 30) / 10} %`,
  ]);
  const timers = [
    `keepalive: { heartbeat: ${heartbeat} ms, silence: ${silence} ms }`,
    `connectTimeout: ${connectTimeout} ms`,
  ];
  return { hasSites: sites.includes("names"), options: [`sites: ${sites}`, ...options, ...timers] };
}

function hostOf(rng: WorldRng, persist: boolean): string[] {
  const perMessage = `message: ${rng.between(0, 500)} us, info: ${rng.between(0, 20)} us`;
  const perWakeUp = `wakeUp: ${rng.between(0, 300)} us`;
  const perStream = `stream: ${rng.between(0, 3_000)} us, streamSpread: ${rng.between(0, 100)} %`;
  const options = rng.some(0.5, [
    `processing: { ${[perMessage, ...rng.some(0.5, [perWakeUp, perStream])].join(", ")} }`,
    `processor: ${rng.of(["own", "shared"])}`,
    `receiverFirst: ${rng.between(0, 100)} %`,
  ]);
  return [...options, `persistAddresses: ${persist}`];
}

function coresOf(rng: WorldRng): string[] {
  return rng.some(0.5, [`cores: ${rng.between(2, 8)}`]);
}

function refusalsOf(rng: WorldRng): string[] {
  return rng.some(0.5, [`refusedSends: ${rng.between(1, 100)} %`]);
}

function workloadOf(rng: WorldRng, nodes: number): string[] {
  const item = (index: number): string => {
    const key = rng.of([`shared-${index}`, `"own-${index}:{node}"`]);
    const from = rng.of(["all", String(rng.between(1, nodes))]);
    const every = rng.between(300 + nodes * 400, Math.max(12_000, nodes * 800));
    const ttl = rng.of(["", `, ttl: ${rng.between(50, 30_000)} ms`]);
    const repeated = rng.of(["", `, every: ${every} ms`, `, every: ${every} ms, jitter: ${rng.between(1, 100)} %`]);
    return `{ key: ${key}, from: ${from}, at: ${rng.between(0, 15_000)} ms, size: ${rng.between(0, 2_000)} B${repeated}${ttl} }`;
  };
  return Array.from({ length: rng.between(0, 3) }, (_, index) => item(index));
}

interface FaultOptions {
  /** How many there are. */
  readonly count: number;
  readonly nodes: number;
  readonly groups: boolean;
  readonly mortal: boolean;
  readonly after: number;
  readonly maxCrash: number;
}

function faultsOf(rng: WorldRng, all: Omit<FaultOptions, "count">): string[] {
  const count = rng.between(0, 3);
  const options = { ...all, count };
  // A node that restarts with a clock that was set back reuses earlier stamps, so nothing is expected of that world.
  if (rng.chance(0.1)) return Array.from({ length: count }, () => rng.of([clock, slow, partition])(rng, options));
  const isMortal = options.mortal && options.nodes > 1 && rng.chance(0.1);
  return Array.from({ length: count }, (_, index) => {
    if (isMortal && index === 0) return death(rng, options);
    const outages = isMortal ? [] : [outage, outage];
    const kinds = options.nodes === 1 ? [outage] : [...outages, partition, partition, pause, churn, slow, link];
    return rng.of(kinds)(rng, options);
  });
}

function death(rng: WorldRng, { nodes, after }: FaultOptions): string {
  const at = rng.between(after, 10_000);
  return `{ ${rng.of(["crash", "stop"])}: ${rng.between(2, nodes)}, at: ${at} ms }`;
}

/** When it comes, and how long it is from one time to the next. */
function moment(rng: WorldRng, { after }: FaultOptions): { when: string; every: number } {
  const at = rng.between(after, 10_000);
  const once = Number.POSITIVE_INFINITY;
  if (rng.chance(0.7)) return { when: `at: ${at} ms`, every: once };
  const latest = at + rng.between(1, 3_000);
  if (rng.chance(0.5)) return { when: `at: { random: [${at} ms, ${latest} ms] }`, every: once };
  const every = rng.between(100, 5_000);
  const times = rng.between(2, 3);
  return { when: `at: ${at} ms, every: ${every} ms, times: ${times}`, every };
}

function span(rng: WorldRng): number {
  return rng.of([rng.between(50, 2_000), rng.between(2_000, 10_000), rng.between(10_000, maxFault)]);
}

function whom(rng: WorldRng, { nodes, groups }: FaultOptions): string {
  const some = rng.sample(
    Array.from({ length: nodes }, (_, index) => index + 1),
    rng.between(1, Math.min(3, nodes)),
  );
  const all = [
    String(some[0]),
    `[${some.join(", ")}]`,
    `{ random: ${some.length} }`,
    `{ random: ${rng.between(1, 100)} % }`,
    ...(groups ? ["b", "{ random: 1, of: a }"] : []),
  ];
  return rng.of(all);
}

/** All at once, or one after the other. */
function turns(rng: WorldRng): string {
  return rng.chance(0.7) ? "" : `, each: ${rng.between(10, 3_000)} ms`;
}

function outage(rng: WorldRng, options: FaultOptions): string {
  const { when, every } = moment(rng, options);
  const who = whom(rng, options);
  const turn = turns(rng);
  // Overlapping ones may add up, repeated ones above all.
  const isRepeated = every < Number.POSITIVE_INFINITY;
  const restart = Math.min(span(rng), isRepeated ? options.maxCrash / 3 : options.maxCrash);
  const memory = rng.of(["", "", ", memory: kept", ", memory: lost"]);
  const drain = rng.of([0, rng.between(1, 2_000)]);
  const stop = rng.chance(0.4);
  const kind = stop ? `stop: ${who}, drain: ${drain} ms` : `crash: ${who}`;
  return `{ ${kind}, ${when}${turn}, restart: ${Math.round(restart)} ms${memory} }`;
}

function pause(rng: WorldRng, options: FaultOptions): string {
  const { when } = moment(rng, options);
  const who = whom(rng, options);
  const turn = turns(rng);
  const lasts = Math.min(span(rng), options.maxCrash);
  return `{ pause: ${who}, ${when}${turn}, for: ${lasts} ms }`;
}

function churn(rng: WorldRng, { after, maxCrash }: FaultOptions): string {
  const until = rng.between(after + 1_000, 15_000);
  const longest = Math.min(maxCrash, 10_000);
  const how = `by: ${rng.of(["crash", "stop"])}, down: { kind: uniform, min: 50 ms, max: ${longest} ms }`;
  return `{ churn: { every: ${rng.between(200, 5_000)} ms, ${how} }, at: ${after} ms, until: ${until} ms }`;
}

function link(rng: WorldRng, options: FaultOptions): string {
  const { when } = moment(rng, options);
  const lasts = span(rng);
  const ids = Array.from({ length: options.nodes }, (_, index) => index + 1);
  const pair = rng.sample(ids, 2);
  const reach = rng.of([`between: [${pair.join(", ")}]`, `from: ${pair[0]}, to: ${pair[1]}`, `nodes: ${pair[0]}`]);
  const worse = rng.of([
    `, latency: x${rng.between(1, 5)}, loss: 20 %`,
    `, loss: ${rng.between(1, 100)} %`,
    `, rate: ${rng.between(50, 5000)} kbit/s`,
  ]);
  const what = rng.chance(0.3) ? `linkDown: { ${reach} }` : `degrade: { ${reach}${worse} }`;
  return `{ ${what}, ${when}, for: ${lasts} ms }`;
}

/**
 * Slowness factors multiply, and a node that is too slow never keeps up. So a repeated fault ends before it begins
 * again, and one of several faults has a small factor.
 */
function slow(rng: WorldRng, options: FaultOptions): string {
  const { when, every } = moment(rng, options);
  const lasts = Math.min(span(rng), every);
  const who = whom(rng, options);
  const factor = rng.between(2, options.count === 1 ? 6 : 2);
  return `{ slow: { nodes: ${who}, factor: x${factor} }, ${when}, for: ${lasts} ms }`;
}

function clock(rng: WorldRng, options: FaultOptions): string {
  const { when } = moment(rng, options);
  const lasts = span(rng);
  const who = whom(rng, options);
  const offset = rng.between(-500, 500);
  const drift = rng.between(1, 1_000);
  return `{ clock: { nodes: ${who}, offset: ${offset} ms, drift: ${drift} ppm }, ${when}, for: ${lasts} ms }`;
}

function partition(rng: WorldRng, options: FaultOptions): string {
  const { nodes, groups } = options;
  if (nodes === 1) return slow(rng, options);
  const { when } = moment(rng, options);
  const lasts = span(rng);
  const mixed = rng.sample(
    Array.from({ length: nodes }, (_, index) => index + 1),
    nodes,
  );
  const drawn = rng.between(1, nodes - 1);
  const kind = rng.of(["two", "one", "three", "some", "groups", "way"]);
  const cut = kind === "one" ? 1 : drawn;
  // The last node may be on a side of its own, or on none.
  const isLastApart = (kind === "three" || kind === "some") && nodes - cut > 1;
  const end = isLastApart ? nodes - 1 : nodes;
  const sides = [
    mixed.slice(0, cut),
    mixed.slice(cut, end),
    ...(kind === "three" && isLastApart ? [mixed.slice(end)] : []),
  ];
  const lists = sides.map((side) => `[${side.join(", ")}]`);
  const text =
    kind === "way"
      ? `{ from: ${lists[0]}, to: ${lists[1]} }`
      : kind === "groups" && groups
        ? "[[a], [b]]"
        : `[${lists.join(", ")}]`;
  return `{ partition: ${text}, ${when}, for: ${lasts} ms }`;
}
