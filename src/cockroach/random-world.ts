import { type Release, releaseNames, releases } from "../gossip/releases/versions.ts";
import { Random } from "../kernel/random.ts";
import { type Duration, millisecond, second } from "../kernel/time.ts";
import { recoveryOf, spread } from "../scenario/cockroach/recovery.ts";
import { parseScenario } from "../scenario/parse.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { WorldDice } from "./dice.ts";
import { localityOf, noMix, regionalMix } from "./random-policies.ts";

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
 * The world of a seed. It must converge, except for one in ten that may fall apart for good. With `regional`, some or
 * all nodes run that policy, some or all of the time.
 */
export function randomWorld(seed: number, policy?: "regional"): RandomWorld {
  const random = new Random(`world ${seed}`);
  const dice = (label: string) => new WorldDice(random.fork(label));
  const { nodes, mayProbe, ...parts } = healing(dice, policy === "regional");
  const name = `world-${seed}`;
  const wire = dice("wire").chance(0.3) ? "encoded" : "counted";
  const checked = withoutIdleFaults(parts, name);
  const { from: earliest, wayBack } = recoveryOf(scenarioOf(checked, name));
  // Behind a probing breaker, each address takes two dials.
  const from = earliest + (mayProbe && parts.overlay === null ? wayBack : 0);
  const late = `{ key: "late:{node}", from: all, at: ${Math.floor((from - spread) / 1e6)} ms, size: 8 B }`;
  const healed = { ...checked, workload: [...checked.workload, late] };
  const duration = `${Math.ceil((from + margin) / 1e6)} ms`;
  if (!dice("fate").chance(0.1)) return { text: textOf(healed, { name, duration, expected: "converge" }), wire };
  const lost = withoutIdleFaults(forlorn(healed, nodes, dice("forlorn")), name);
  return { text: textOf(lost, { name, duration, expected: "hold" }), wire };
}

function healing(
  dice: (label: string) => WorldDice,
  isRegional: boolean,
): Parts & { readonly nodes: number; readonly mayProbe: boolean } {
  const size = dice("size");
  const nodes = isRegional ? regionalSizeOf(size) : sizeOf(size);
  const groups = nodes >= 2 && size.chance(0.4);
  const policies = isRegional ? regionalMix(dice("policies"), groups) : noMix;
  const software = releasesOf(dice("releases"), groups, policies.upgrades.length > 0);
  const { preset, ofGroup, upgrade } = software;
  const overlay = isRegional ? null : overlayOf(dice("overlay"), nodes);
  const sentinel = sentinelOf(dice("sentinel"), software);
  const start = size.of([0, 100, size.between(0, 3_000)]);
  const network = networkOf(dice("network"), nodes, isRegional);
  const join = joinOf(dice("join"), nodes, sentinel.exists);
  // If all nodes know node 1, any other node may go down for good.
  const mortal = overlay === null && (join === "first" || join.startsWith("{ nodes"));
  const persist = dice("persist").chance(0.5);
  // When a lease moves, several nodes publish the sentinel. A node that cleans up its bootstrap addresses (H3) may then
  // keep only those of its own part, and the parts never find each other
  // (test/cockroach/invariants/known-limits.test.ts).
  const maxCrash = sentinel.moves && persist ? leaseDuration - 1_000 : maxFault;
  const first = Math.ceil(nodes / 2);
  const site = network.hasSites ? ", site: even" : "";
  const ownOptions = [...(ofGroup === null ? [] : [`preset: ${ofGroup}`]), ...policies.ofGroup];
  const own = ownOptions.length === 0 ? "" : `, protocol: { ${ownOptions.join(", ")} }`;
  const upgrades = upgradesOf(upgrade, policies.upgrades, dice("upgrade"), nodes);
  const locality = isRegional ? localityOf(dice("locality"), { nodes, groups, hasSites: network.hasSites }) : "";
  return {
    nodes,
    overlay,
    mayProbe: [preset, ofGroup, upgrade].some(
      (release) => release !== null && releases[release].dialBreaker === "probe",
    ),
    cluster: groups
      ? `groups: [{ name: a, nodes: ${first}${site} }, { name: b, nodes: ${nodes - first}${site}${own} }]${locality}`
      : `nodes: ${nodes}${locality}`,
    join,
    start: `{ within: ${start} ms, ids: at-start, dialSelf: true }`,
    network: network.options,
    host: [...hostOf(dice("host"), persist), ...coresOf(dice("cores")), ...refusalsOf(dice("refusals"))],
    protocol: [...protocolOf(dice("protocol"), software, nodes), ...policies.ofCluster],
    workload: [...sentinel.items, ...workloadOf(dice("workload"), nodes)],
    faults: [...faultsOf(dice("faults"), { nodes, groups, mortal, after: 500, maxCrash }), ...upgrades],
  };
}

/** A tree needs some nodes to have a shape; with heartbeats, many take long to simulate. */
function regionalSizeOf(dice: WorldDice): number {
  return dice.chance(0.35) ? dice.between(6, 12) : Math.min(sizeOf(dice), 16);
}

function sizeOf(dice: WorldDice): number {
  return dice.chance(0.06)
    ? dice.of([dice.between(8, 16), dice.between(8, 16), dice.between(17, 40)])
    : dice.of([dice.between(1, 3), dice.between(2, 5), dice.between(4, 7)]);
}

/** The cluster's release, and others that its second group runs or that an upgrade or rollback leads to. */
interface Software {
  readonly preset: Release;
  readonly ofGroup: Release | null;
  readonly upgrade: Release | null;
}

function releasesOf(dice: WorldDice, hasGroups: boolean, changesPolicy: boolean): Software {
  const any = () => dice.of(releaseNames);
  const preset = dice.chance(0.3) ? "cockroach-2.1" : any();
  return {
    preset,
    ofGroup: hasGroups && dice.chance(0.7) ? any() : null,
    upgrade: dice.chance(0.1) ? any() : changesPolicy ? preset : null,
  };
}

/** A rollback may begin before the upgrade has ended. */
function upgradesOf(release: Release | null, policies: readonly string[], dice: WorldDice, nodes: number): string[] {
  if (release === null) return [];
  const targets = policies.length === 0 ? [release] : policies.map((policy) => `${release}, policy: ${policy}`);
  return targets.map((target, index) => upgradeTo(target, dice, { nodes, after: 10_000 * index }));
}

function upgradeTo(release: string, dice: WorldDice, { nodes, after }: { nodes: number; after: number }): string {
  const times = `at: ${after + dice.between(500, 10_000)} ms, each: ${dice.between(100, Math.ceil(12_000 / nodes))} ms`;
  return `{ upgrade: { to: ${release} }, ${times}, drain: ${dice.between(0, 500)} ms, restart: ${dice.between(50, 2_000)} ms }`;
}

function overlayOf(dice: WorldDice, nodes: number): string | null {
  const shapes = ["line", "ring", "star", "tree", "grid", "random", "small-world", "scale-free"];
  return dice.chance(0.2) ? dice.of(nodes > 10 ? shapes : [...shapes, "full-mesh"]) : null;
}

/** Parts that know only themselves, each with a sentinel of its own; nodes and links that never come back. */
function forlorn(parts: Parts, nodes: number, dice: WorldDice): Parts {
  // A node that is down for good cannot go down again.
  const isEnd = (fault: string) => /^{ (crash|stop):/.test(fault);
  const ends = parts.faults.filter(isEnd).length;
  const eternal = (fault: string) =>
    dice.chance(0.3) && (ends === 1 || !isEnd(fault))
      ? fault.replace(/, (for|restart): \d+ ms(, memory: \w+)?/, "")
      : fault;
  const sentinel = (item: string) =>
    item.includes("key: sentinel")
      ? `{ key: sentinel, from: [1, ${nodes}], at: ${dice.between(0, 2_000)} ms, size: 16 B }`
      : item;
  return {
    ...parts,
    join: nodes > 1 && dice.chance(0.5) ? `{ random: ${dice.between(1, nodes - 1)} }` : parts.join,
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
    const [, index] =
      /: faults\.(\d+)\.\w+: (?:node \d+ is|all of these nodes are) down already/.exec(String(error)) ?? [];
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

function protocolOf(dice: WorldDice, { preset, ofGroup, upgrade }: Software, nodes: number): string[] {
  const usual = releases[preset];
  // Nodes of another release keep only the options that differ from the preset's, so these must suit every release.
  const isMixed = ofGroup !== null || upgrade !== null;
  const resend = isMixed ? null : dice.of([null, null, "ratchet", usual.highWaterStamps === "full" ? "replace" : null]);
  const ratchet = !isMixed && (resend ?? usual.resend) === "ratchet";
  // The time to converge grows with nodes and timers, and a large cluster takes long to simulate.
  const longest = nodes > 16 ? 600 : 3_000;
  const keepsStall = !isMixed && usual.stallInterval <= longest * millisecond && dice.chance(0.5);
  const stall = keepsStall ? usual.stallInterval / millisecond : dice.between(500, longest) + 0.5;
  const bootstrap = nodes <= 16 && dice.chance(0.5) ? 1_000 : dice.between(200, Math.min(longest, 2_000));
  const options = dice.some(0.3, [
    `maxHops: ${dice.between(2, 8)}`,
    `minPeers: ${dice.between(2, 5)}`,
    `peersRoot: ${dice.between(2, 4)}`,
    ...(ratchet ? [`highWaterStamps: ${dice.of(["full", "delta", "delta"])}`] : []),
    `identity: ${dice.of(["every-request", "first-request"])}`,
    `startMarkers: ${dice.of(["true", "false"])}`,
    `firstSend: ${dice.of(["after-reply", "at-once"])}`,
    `emptyFirstReply: ${dice.of(["true", "false"])}`,
    `cullInterval: ${dice.between(5, 60)} s`,
    `jitter: ${dice.between(0, 100)} %`,
    `batchDelay: ${dice.between(0, 50)} ms`,
    `tightenInterval: ${dice.between(0, 2_000)} ms`,
    `incomingSlack: ${dice.between(0, 3)}`,
    `callbacks: ${dice.of(["changed-or-redundant", "all"])}`,
  ]);
  const clients = dice.between(nodes > 16 ? 6_000 : 1_000, 8_000);
  const timers = [
    `stallInterval: ${stall} ms`,
    `bootstrapInterval: ${bootstrap} ms`,
    dice.of(["clientsInterval: off", `clientsInterval: ${clients} ms, clientsTtl: ${2 * clients} ms`]),
  ];
  const named = [`preset: ${preset}`, ...(resend === null ? [] : [`resend: ${resend}`])];
  return [...named, ...options, ...timers];
}

/** The publisher of the sentinel: one node at a time, as range 1 has one lease holder. */
function sentinelOf(
  dice: WorldDice,
  { preset, ofGroup, upgrade }: Software,
): { items: string[]; exists: boolean; moves: boolean } {
  if (dice.chance(0.5)) {
    const use = dice.chance(0.7) ? preset : "cockroach-2.1";
    // The time to converge follows from the cluster's release, and others have sentinels that live for minutes.
    const ttl = ofGroup === null && upgrade === null ? "" : ", sentinelTtl: 5 s";
    const stores = `storesPerNode: ${dice.between(0, 2)}, storeSize: ${dice.between(0, 600)} B`;
    return {
      items: [`{ use: { version: ${use}, ${stores}${ttl} } }`],
      exists: true,
      moves: true,
    };
  }
  const every = dice.between(500, 4_000);
  const items = [
    `{ key: sentinel, from: 1, every: ${every} ms, ttl: ${2 * every} ms, size: 16 B }`,
    `{ key: cluster-id, from: 1, every: ${every} ms, size: 16 B }`,
  ];
  return dice.chance(0.8) ? { items, exists: true, moves: false } : { items: [], exists: false, moves: false };
}

/**
 * Graphs of addresses along which every part of a cluster finds the one with the sentinel: it alone does not look for
 * others. Where each node knows some others, a part may know only itself; so each knows all, or half of them where
 * there is no sentinel and everybody looks.
 */
function joinOf(dice: WorldDice, nodes: number, sentinel: boolean): string {
  const others = dice.sample(
    Array.from({ length: nodes - 1 }, (_, index) => index + 2),
    dice.between(0, 2),
  );
  const random =
    nodes === 1 ? [] : [`{ random: ${sentinel ? nodes - 1 : dice.between(Math.ceil(nodes / 2), nodes - 1)} }`];
  return dice.of(["first", "ring", "line", `{ nodes: [${[1, ...others].join(", ")}] }`, ...random]);
}

function networkOf(dice: WorldDice, nodes: number, isRegional: boolean) {
  const names = ["p", "q", "r", "s"].slice(0, dice.between(2, Math.min(4, Math.max(2, nodes))));
  // Clients that find all nodes full bounce between them as fast as the network lets them (rule N1): in a large
  // cluster, not too fast.
  const large = nodes > 7;
  const latency = dice.of(
    large
      ? [dice.between(20_000, 200_000)]
      : [dice.between(100, 2_000), dice.between(1_000, 40_000), dice.between(20_000, 200_000)],
  );
  const sites = (isRegional ? dice.chance(0.25) : large || dice.chance(0.5))
    ? `{ latency: ${latency} us }`
    : `{ names: [${names.join(", ")}], latency: ${latency} us, within: ${dice.between(50, 1_000)} us }`;
  // Long enough for the slowest heartbeat: a connection that dies of jitter would be one more fault.
  const slow = Math.ceil((30 * latency) / 1_000);
  const silence = Math.max(dice.of([6_000, dice.between(1_000, 6_000)]), slow);
  const heartbeat = Math.round(silence / dice.of([2, 3]));
  // Three round trips of a handshake and their jitter fit in.
  const connectTimeout = Math.max(dice.between(1_000, 6_000), slow);
  const options = dice.some(0.5, [
    `jitter: { kind: lognormal, sigma: ${dice.between(1, 5) / 10} }`,
    `host: { up: ${dice.between(5, 1_000)} Mbit/s, down: ${dice.between(5, 1_000)} Mbit/s }`,
    `transport: ${dice.of(["grpc", "grpc-tls", "none", "{ kind: grpc, compression: snappy }", "{ kind: grpc, acknowledgements: false, heartbeats: false }"])}`,
    `writeQuota: ${dice.of([1, 1_000, 4_096, 65_536])} B`,
    `loopback: ${dice.between(1, 1_000)} us`,
    `loss: ${dice.between(1, 30) / 10} %`,
  ]);
  const timers = [
    `keepalive: { heartbeat: ${heartbeat} ms, silence: ${silence} ms }`,
    `connectTimeout: ${connectTimeout} ms`,
  ];
  return { hasSites: sites.includes("names"), options: [`sites: ${sites}`, ...options, ...timers] };
}

function hostOf(dice: WorldDice, persist: boolean): string[] {
  const perMessage = `message: ${dice.between(0, 500)} us, info: ${dice.between(0, 20)} us`;
  const perWakeUp = `wakeUp: ${dice.between(0, 300)} us`;
  const perStream = `stream: ${dice.between(0, 3_000)} us, streamSpread: ${dice.between(0, 100)} %`;
  const options = dice.some(0.5, [
    `processing: { ${[perMessage, ...dice.some(0.5, [perWakeUp, perStream])].join(", ")} }`,
    `processor: ${dice.of(["own", "shared"])}`,
    `receiverFirst: ${dice.between(0, 100)} %`,
  ]);
  return [...options, `persistAddresses: ${persist}`];
}

function coresOf(dice: WorldDice): string[] {
  return dice.some(0.5, [`cores: ${dice.between(2, 8)}`]);
}

function refusalsOf(dice: WorldDice): string[] {
  return dice.some(0.5, [`refusedSends: ${dice.between(1, 100)} %`]);
}

function workloadOf(dice: WorldDice, nodes: number): string[] {
  const item = (index: number): string => {
    const key = dice.of([`shared-${index}`, `"own-${index}:{node}"`]);
    const from = dice.of(["all", String(dice.between(1, nodes))]);
    const every = dice.between(300 + nodes * 400, Math.max(12_000, nodes * 800));
    const ttl = dice.of(["", `, ttl: ${dice.between(50, 30_000)} ms`]);
    const repeated = dice.of(["", `, every: ${every} ms`, `, every: ${every} ms, jitter: ${dice.between(1, 100)} %`]);
    return `{ key: ${key}, from: ${from}, at: ${dice.between(0, 15_000)} ms, size: ${dice.between(0, 2_000)} B${repeated}${ttl} }`;
  };
  return Array.from({ length: dice.between(0, 3) }, (_, index) => item(index));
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

function faultsOf(dice: WorldDice, all: Omit<FaultOptions, "count">): string[] {
  const count = dice.between(0, 3);
  const options = { ...all, count };
  // A node that restarts with a clock that was set back reuses earlier stamps, so nothing is expected of that world.
  if (dice.chance(0.1)) return Array.from({ length: count }, () => dice.of([clock, slow, partition])(dice, options));
  const isMortal = options.mortal && options.nodes > 1 && dice.chance(0.1);
  return Array.from({ length: count }, (_, index) => {
    if (isMortal && index === 0) return death(dice, options);
    const outages = isMortal ? [] : [outage, outage];
    const kinds = options.nodes === 1 ? [outage] : [...outages, partition, partition, pause, churn, slow, link];
    return dice.of(kinds)(dice, options);
  });
}

function death(dice: WorldDice, { nodes, after }: FaultOptions): string {
  const at = dice.between(after, 10_000);
  return `{ ${dice.of(["crash", "stop"])}: ${dice.between(2, nodes)}, at: ${at} ms }`;
}

/** When it comes, and how long it is from one time to the next. */
function moment(dice: WorldDice, { after }: FaultOptions): { when: string; every: number } {
  const at = dice.between(after, 10_000);
  const once = Number.POSITIVE_INFINITY;
  if (dice.chance(0.7)) return { when: `at: ${at} ms`, every: once };
  const latest = at + dice.between(1, 3_000);
  if (dice.chance(0.5)) return { when: `at: { random: [${at} ms, ${latest} ms] }`, every: once };
  const every = dice.between(100, 5_000);
  const times = dice.between(2, 3);
  return { when: `at: ${at} ms, every: ${every} ms, times: ${times}`, every };
}

function span(dice: WorldDice): number {
  return dice.of([dice.between(50, 2_000), dice.between(2_000, 10_000), dice.between(10_000, maxFault)]);
}

function whom(dice: WorldDice, { nodes, groups }: FaultOptions): string {
  const some = dice.sample(
    Array.from({ length: nodes }, (_, index) => index + 1),
    dice.between(1, Math.min(3, nodes)),
  );
  const all = [
    String(some[0]),
    `[${some.join(", ")}]`,
    `{ random: ${some.length} }`,
    `{ random: ${dice.between(1, 100)} % }`,
    ...(groups ? ["b", "{ random: 1, of: a }"] : []),
  ];
  return dice.of(all);
}

/** All at once, or one after the other. */
function turns(dice: WorldDice): string {
  return dice.chance(0.7) ? "" : `, each: ${dice.between(10, 3_000)} ms`;
}

function outage(dice: WorldDice, options: FaultOptions): string {
  const { when, every } = moment(dice, options);
  const who = whom(dice, options);
  const turn = turns(dice);
  // Overlapping ones may add up, repeated ones above all.
  const isRepeated = every < Number.POSITIVE_INFINITY;
  const restart = Math.min(span(dice), isRepeated ? options.maxCrash / 3 : options.maxCrash);
  const memory = dice.of(["", "", ", memory: kept", ", memory: lost"]);
  const drain = dice.of([0, dice.between(1, 2_000)]);
  const stop = dice.chance(0.4);
  const kind = stop ? `stop: ${who}, drain: ${drain} ms` : `crash: ${who}`;
  return `{ ${kind}, ${when}${turn}, restart: ${Math.round(restart)} ms${memory} }`;
}

function pause(dice: WorldDice, options: FaultOptions): string {
  const { when } = moment(dice, options);
  const who = whom(dice, options);
  const turn = turns(dice);
  const lasts = Math.min(span(dice), options.maxCrash);
  return `{ pause: ${who}, ${when}${turn}, for: ${lasts} ms }`;
}

function churn(dice: WorldDice, { after, maxCrash }: FaultOptions): string {
  const until = dice.between(after + 1_000, 15_000);
  const longest = Math.min(maxCrash, 10_000);
  const how = `by: ${dice.of(["crash", "stop"])}, down: { kind: uniform, min: 50 ms, max: ${longest} ms }`;
  return `{ churn: { every: ${dice.between(200, 5_000)} ms, ${how} }, at: ${after} ms, until: ${until} ms }`;
}

function link(dice: WorldDice, options: FaultOptions): string {
  const { when } = moment(dice, options);
  const lasts = span(dice);
  const ids = Array.from({ length: options.nodes }, (_, index) => index + 1);
  const pair = dice.sample(ids, 2);
  const reach = dice.of([`between: [${pair.join(", ")}]`, `from: ${pair[0]}, to: ${pair[1]}`, `nodes: ${pair[0]}`]);
  const worse = dice.of([
    `, latency: x${dice.between(1, 5)}, loss: 20 %`,
    `, loss: ${dice.between(1, 100)} %`,
    `, rate: ${dice.between(50, 5000)} kbit/s`,
  ]);
  const what = dice.chance(0.3) ? `linkDown: { ${reach} }` : `degrade: { ${reach}${worse} }`;
  return `{ ${what}, ${when}, for: ${lasts} ms }`;
}

/**
 * Slowness factors multiply, and a node that is too slow never keeps up. So a repeated fault ends before it begins
 * again, and one of several faults has a small factor.
 */
function slow(dice: WorldDice, options: FaultOptions): string {
  const { when, every } = moment(dice, options);
  const lasts = Math.min(span(dice), every);
  const who = whom(dice, options);
  const factor = dice.between(2, options.count === 1 ? 6 : 2);
  return `{ slow: { nodes: ${who}, factor: x${factor} }, ${when}, for: ${lasts} ms }`;
}

function clock(dice: WorldDice, options: FaultOptions): string {
  const { when } = moment(dice, options);
  const lasts = span(dice);
  const who = whom(dice, options);
  const offset = dice.between(-500, 500);
  const drift = dice.between(1, 1_000);
  return `{ clock: { nodes: ${who}, offset: ${offset} ms, drift: ${drift} ppm }, ${when}, for: ${lasts} ms }`;
}

function partition(dice: WorldDice, options: FaultOptions): string {
  const { nodes, groups } = options;
  if (nodes === 1) return slow(dice, options);
  const { when } = moment(dice, options);
  const lasts = span(dice);
  const mixed = dice.sample(
    Array.from({ length: nodes }, (_, index) => index + 1),
    nodes,
  );
  const drawn = dice.between(1, nodes - 1);
  const kind = dice.of(["two", "one", "three", "some", "groups", "way"]);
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
