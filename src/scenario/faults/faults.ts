import { assertDefined } from "../../kernel/assert.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import type { NodeNames } from "../cluster/node-names.ts";
import type { NamedNodes } from "../cluster/node-words.ts";
import type { NodePlace } from "../cluster/settings.ts";
import { type Context, checkBeforeEnd, checkWithinRun } from "../context.ts";
import { checkDrawn } from "../distribution.ts";
import { messageMarks } from "../message-marks.ts";
import type { ReadFileAt } from "../named-file.ts";
import { suggestion } from "../nearest-name.ts";
import type { NetworkSettings } from "../network/settings.ts";
import { type FieldPath, show } from "../written.ts";
import { isEndless, lastBeginning } from "./fault-end.ts";
import { maxTimes } from "./fault-fields.ts";
import { resolveLinkFault } from "./link-faults.ts";
import { parseOutages } from "./outage-table.ts";
import type { DeclaredFault } from "./schema.ts";
import type { Affected, Fault, FaultTimes } from "./settings.ts";

type DeclaredAs<Key extends string> = Extract<DeclaredFault, { readonly [K in Key]: unknown }>;
type DeclaredTimes = Pick<DeclaredAs<"partition">, "at" | "every" | "times" | "until">;
type DeclaredAffected = DeclaredAs<"crash">["crash"];
type DeclaredChurn = DeclaredAs<"churn">;
type DeclaredReplay = DeclaredAs<"replay">;
type DeclaredSide = string | number | (string | number)[];

/** What faults can refer to. */
interface World {
  /** The number of nodes. */
  readonly count: number;
  readonly names: NodeNames;
  readonly network: NetworkSettings;
  readonly context: Context;
  /** Absent in a running simulation. */
  readonly readFileAt?: ReadFileAt;
}

/** `earlier` are the faults that a running simulation already has. */
export function resolveFaults(
  declared: readonly DeclaredFault[],
  world: World,
  earlier: readonly Fault[] = [],
): { readonly faults: Fault[]; readonly endlessFaults?: number[] } {
  const resolveAmong = (others: readonly Fault[]) => {
    const resolver = new Resolver(others, world);
    return (fault: DeclaredFault, index: number) =>
      "replay" in fault ? replayed(fault, ["faults", index], world) : resolver.fault(fault, ["faults", index]);
  };
  // A heal is resolved last, since any fault may turn out to be a partition.
  const resolveAlone = resolveAmong([]);
  const others = declared.map((fault, index) => ("heal" in fault ? undefined : resolveAlone(fault, index)));
  const resolveHeal = resolveAmong([...earlier, ...others.flatMap((fault) => fault ?? [])]);
  const faults = declared.map((fault, index) => others[index] ?? resolveHeal(fault, index));
  checkNodesAreUp(faults, world.context);
  // Written faults keep their indices, which select their random streams and name them in messages.
  const lists = faults.map((fault) => [fault].flat());
  const all = [...lists.flatMap((list) => list.slice(0, 1)), ...lists.flatMap((list) => list.slice(1))];
  const endlessFaults = declared
    .filter((_, index) => lists[index]?.length !== 0)
    .flatMap((fault, index) => (("churn" in fault ? fault.until === undefined : isEndless(fault)) ? index : []));
  return { faults: all, ...(endlessFaults.length > 0 && { endlessFaults }) };
}

function replayed(declared: DeclaredReplay, path: FieldPath, { names, context, readFileAt }: World): Fault[] {
  const { at } = declared;
  const { problems, duration } = context;
  if (readFileAt === undefined) {
    problems.add([...path, "replay"], "outages can only be replayed from the scenario's own faults");
    return [];
  }
  checkBeforeEnd(at ?? 0, [...path, "at"], context);
  if ((at ?? 0) >= duration) return [];
  return problems.attempt(() => parseOutages(readFileAt([...path, "replay"]), { ...declared, duration, names }), []);
}

/**
 * When the last consequence of a fault is over, as far as that is certain; of one that does not end, when it has begun.
 */
export function endOfFault(fault: Fault): Time {
  return fault.kind === "churn" ? fault.until : lastBeginning(fault) + steps(fault) + lasts(fault);
}

class Resolver {
  /** The name of each partition. */
  readonly #partitions: readonly (string | null)[];
  readonly #world: World;
  readonly #names: NodeNames;
  readonly #context: Context;

  /** `others` are the faults that a heal can refer to. */
  constructor(others: readonly Fault[], world: World) {
    this.#partitions = others.flatMap((fault) =>
      fault.kind === "partition" || fault.kind === "one-way" ? [fault.name] : [],
    );
    this.#world = world;
    this.#names = world.names;
    this.#context = world.context;
  }

  fault(declared: Exclude<DeclaredFault, DeclaredReplay>, path: FieldPath): Fault {
    if ("churn" in declared) return this.#churn(declared, path);
    const times = this.#times(declared, path);
    const fault = this.#timed(declared, times, path);
    // No duration suits every mix of endless faults, so the last occurrence may be cut short where `auto` is the default.
    const checked =
      isEndless(declared) && this.#context.defaults.duration !== undefined ? { ...fault, times: 1 } : fault;
    this.#checkEnd(checked, "for" in declared ? "for" : "restart" in declared ? "restart" : null, path);
    return fault;
  }

  #timed(
    declared: Exclude<DeclaredFault, DeclaredChurn | DeclaredReplay>,
    times: FaultTimes,
    path: FieldPath,
  ): Exclude<Fault, { kind: "churn" }> {
    if ("degrade" in declared || "linkDown" in declared) {
      return resolveLinkFault(declared, times, path, this.#world);
    }
    if ("heal" in declared) return { kind: "heal", ...times, partitions: this.#healed(declared, path) };
    if ("partition" in declared) return { ...times, ...this.#partition(declared, path) };
    const never = Number.POSITIVE_INFINITY;
    if ("slow" in declared) {
      const { slow, for: lasts = never } = declared;
      return { kind: "slow", ...times, nodes: this.#some(slow, [...path, "slow"]), factor: slow.factor, for: lasts };
    }
    if ("clock" in declared) {
      const { clock, for: lasts = never } = declared;
      const { offset = 0, drift = 0 } = clock;
      const nodes = this.#some(clock, [...path, "clock"]);
      if (offset === 0 && drift === 0) {
        this.#context.problems.add([...path, "clock"], 'expected an "offset" or a "drift" other than 0');
      }
      return { kind: "clock", ...times, nodes, offset, drift, for: lasts };
    }
    if ("upgrade" in declared) {
      const { upgrade, each, drain, restart } = declared;
      const nodes = this.#affected(upgrade.nodes ?? "all", [...path, "upgrade", "nodes"], each);
      const { to, policy } = upgrade;
      return { kind: "upgrade", ...times, nodes, to, ...(policy && { policy }), each, drain, restart };
    }
    const { each = 0 } = declared;
    if ("pause" in declared) {
      const nodes = this.#affected(declared.pause, [...path, "pause"], each);
      return { kind: "pause", ...times, nodes, each, for: declared.for ?? never };
    }
    if ("powerOff" in declared) {
      const nodes = this.#affected(declared.powerOff, [...path, "powerOff"], each);
      return { kind: "powerOff", ...times, nodes, each, restart: declared.restart ?? null };
    }
    const { restart = null, memory } = declared;
    if (memory !== undefined && restart === null) {
      this.#context.problems.add(
        [...path, "memory"],
        'goes with "restart": a node that does not come back has no memory',
      );
    }
    const back = { each, restart, memory: memory ?? ("lost" as const) };
    if ("crash" in declared) {
      const nodes = this.#affected(declared.crash, [...path, "crash"], each);
      return { kind: "crash", ...times, nodes, ...back };
    }
    const nodes = this.#affected(declared.stop, [...path, "stop"], each);
    return { kind: "stop", ...times, nodes, drain: declared.drain, ...back };
  }

  #times({ at, every, times, until }: DeclaredTimes, path: FieldPath): FaultTimes {
    const { problems, duration, written } = this.#context;
    const random = typeof at === "number" ? [at, at] : at.random;
    const [earliest, latest] = [assertDefined(random[0]), assertDefined(random[1])];
    if (typeof at === "number") {
      checkBeforeEnd(at, [...path, "at"], this.#context);
    } else {
      const place = [...path, "at", "random"];
      if (at.random.length > 2) problems.add(place, `expected two times, found ${at.random.length}`);
      if (latest <= earliest)
        problems.add([...place, 1], `expected a time after ${written([...place, 0])}, found ${written([...place, 1])}`);
      checkBeforeEnd(latest, [...place, 1], this.#context);
    }
    const once: FaultTimes = { at: earliest, within: latest - earliest, every: null, times: 1 };
    if (every === undefined) {
      if (times !== undefined) problems.add([...path, "times"], 'goes with "every"');
      if (until !== undefined)
        problems.add([...path, "until"], 'goes with "every"; how long a fault lasts is in "for", or "restart"');
      return once;
    }
    if (times !== undefined && until !== undefined) problems.addBoth(path, "times", "until");
    if (until !== undefined) checkWithin(until, earliest, [...path, "until"], this.#context);
    const end = until ?? duration;
    const most = Math.max(1, Math.ceil((end - earliest) / every));
    const fits = Math.max(1, Math.ceil((duration - earliest) / every));
    if (times !== undefined && times > fits) {
      problems.add(
        [...path, "times"],
        `${times} times ${written([...path, "every"])} apart is past the end of the run at ${written(["duration"])}: expected at most ${fits}`,
      );
    }
    if ((times ?? most) > maxTimes) {
      problems.add([...path, "every"], `that is ${most} times, expected at most ${maxTimes}`);
    }
    return { ...once, every, times: Math.min(times ?? most, maxTimes) };
  }

  #partition(declared: DeclaredAs<"partition">, path: FieldPath) {
    const { partition, name = null } = declared;
    const lasts = declared.for ?? Number.POSITIVE_INFINITY;
    if (name === "all")
      this.#context.problems.add([...path, "name"], '"all" means all partitions; expected another name');
    const shared = { name, for: lasts };
    const place = [...path, "partition"];
    if (Array.isArray(partition)) {
      return { kind: "partition" as const, ...shared, sides: this.#sides(partition, place) };
    }
    const from = this.#names.findAll(partition.from, [...place, "from"]);
    const to = this.#names.findAll(partition.to, [...place, "to"]);
    const both = from.find((id) => to.includes(id));
    if (both !== undefined) this.#context.problems.add([...place, "to"], `node ${both} is on both sides`);
    return { kind: "one-way" as const, ...shared, from, to };
  }

  #sides(declared: readonly DeclaredSide[], path: FieldPath): (readonly number[])[] {
    const taken = new Set<number>();
    const sides = declared.map((members, side) => {
      const ids = new Set<number>();
      for (const [index, name] of [members].flat().entries()) {
        const place = Array.isArray(members) ? [...path, side, index] : [...path, side];
        const found = this.#isKeyword(name, "rest")
          ? this.#rest(declared.flat(), place)
          : this.#names.find(name, place);
        const shared = found.find((id) => taken.has(id));
        if (shared !== undefined) this.#context.problems.add(place, `node ${shared} is already on another side`);
        for (const id of found) ids.add(id);
      }
      for (const id of ids) taken.add(id);
      return [...ids].sort((a, b) => a - b);
    });
    // `[1, 2]` may mean two sides, or one side against the rest.
    if (!declared.some(Array.isArray) && taken.size < this.#world.count && sides.every(({ length }) => length > 0)) {
      const [apart, together] = [declared.join("], ["), declared.join(", ")];
      this.#context.problems.add(
        path,
        `some nodes are on no side; write [[${apart}]] to cut these off from each other, or [[${together}], rest] to cut them off from the rest`,
      );
    }
    return sides;
  }

  /** A group or site of the same name keeps its meaning. */
  #isKeyword(name: unknown, ...keywords: string[]): boolean {
    return typeof name === "string" && keywords.includes(name) && typeof this.#names.seek(name) === "string";
  }

  #rest(named: readonly (string | number)[], path: FieldPath): readonly number[] {
    const others = new Set(named.flatMap<string | number>((name) => this.#names.seek(name)));
    const rest = this.#names.find("all", path).filter((id) => !others.has(id));
    if (rest.length === 0) this.#context.problems.add(path, 'no node is left for "rest"');
    return rest;
  }

  #healed({ heal }: DeclaredAs<"heal">, path: FieldPath): readonly string[] | null {
    const partitions = this.#partitions;
    const known = partitions.filter((name) => name !== null);
    const { problems } = this.#context;
    const place = [...path, "heal"];
    if (heal === "all") {
      if (partitions.length === 0) problems.add(place, "there is no partition to heal");
      return null;
    }
    const names = Array.isArray(heal) ? heal : [heal];
    for (const [index, name] of names.entries()) {
      if (known.includes(name)) continue;
      const hint = suggestion(name, ["all", ...known]);
      problems.add(Array.isArray(heal) ? [...place, index] : place, `no partition is called ${show(name)}${hint}`);
    }
    return names;
  }

  #churn({ churn, at, until }: DeclaredChurn, path: FieldPath): Fault {
    const { problems, duration } = this.#context;
    const place = [...path, "churn"];
    checkBeforeEnd(at, [...path, "at"], this.#context);
    if (until !== undefined) checkWithin(until, at, [...path, "until"], this.#context);
    const nodes = this.#names.findAll(churn.nodes ?? "all", [...place, "nodes"]);
    const { every, rate, down, keep, by } = churn;
    if (every !== undefined && rate !== undefined) problems.addBoth(place, "every", "rate");
    if (every === undefined && rate === undefined) problems.add(place, 'expected either "every" or "rate"');
    checkDrawn(down, [...place, "down"], this.#context);
    if (keep >= nodes.length && nodes.length > 0) {
      problems.add([...place, "keep"], `expected less than ${nodes.length}, the number of nodes, found ${keep}`);
    }
    const mean = every ?? Math.max(1, Math.round(1 / ((rate ?? 1) * Math.max(1, nodes.length))));
    return { kind: "churn", at, until: until ?? duration, nodes, every: mean, down, keep, by };
  }

  /** The nodes of a mapping that names one or several. */
  #some({ node, nodes }: Pick<DeclaredAs<"slow">["slow"], "node" | "nodes">, path: FieldPath): Affected {
    if (node !== undefined && nodes !== undefined) this.#context.problems.addBoth(path, "node", "nodes");
    if (nodes !== undefined) return this.#affected(nodes, [...path, "nodes"]);
    if (node !== undefined) return this.#names.find(node, [...path, "node"]);
    this.#context.problems.add(path, 'expected either "node" or "nodes"');
    return [];
  }

  /** With a time between two nodes, `each`, they take their turns as they are listed. */
  #affected(declared: DeclaredAffected, path: FieldPath, each: Duration = 0): Affected {
    if (Array.isArray(declared) && each > 0) {
      return [...new Set(declared.flatMap((name, index) => this.#names.find(name, [...path, index])))];
    }
    if (this.#isKeyword(declared, "hub", "hubs", "random")) {
      this.#context.problems.add(path, `say how many, as in { ${declared === "random" ? declared : "hubs"}: 1 }`);
      return [];
    }
    if (typeof declared !== "object" || Array.isArray(declared)) return this.#names.findAll(declared, path);
    if ("group" in declared) return this.#names.find(declared.group, [...path, "group"]);
    const [key, wanted] = "hubs" in declared ? ["hubs", declared.hubs] : ["random", declared.random];
    const of = declared.of === undefined ? null : this.#names.findAll(declared.of, [...path, "of"]);
    const count = of === null ? this.#world.count : of.length;
    // A small share of a small cluster still means a fault.
    const drawn = typeof wanted === "number" ? wanted : Math.max(1, Math.round(wanted.share * count));
    if (drawn > count && count > 0) {
      this.#context.problems.add([...path, key], `there are ${count} nodes, found ${drawn}`);
    }
    return { random: drawn, of, ...(key === "hubs" && { byDegree: true }) };
  }

  /** A fault that never ends is written without an end, so that one that was meant to end is not cut off unseen. */
  #checkEnd(fault: Exclude<Fault, { kind: "churn" }>, key: "for" | "restart" | null, path: FieldPath): void {
    const { duration, problems, written } = this.#context;
    const began = lastBeginning(fault) + steps(fault);
    if (lastBeginning(fault) >= duration) return;
    if (began > duration) {
      problems.add([...path, "each"], `the last node's turn is past the end of the run at ${written(["duration"])}`);
    } else if (key !== null && began + lasts(fault) > duration) {
      const since = steps(fault) > 0 ? `the last node's turn ("each")` : fault.times > 1 ? 'the last "at"' : '"at"';
      const found = `${written([...path, key])} after ${since} is past the end of the run at ${written(["duration"])}`;
      problems.add([...path, key], `${found}; leave it out for never`);
    }
  }
}

/** An end must lie between a beginning and the end of the run. */
function checkWithin(until: Time, from: Time, path: FieldPath, context: Context): void {
  const { problems, duration, written } = context;
  checkWithinRun(until, path, context);
  if (until <= Math.min(from, duration))
    problems.add(path, `expected a time after the first one, found ${written(path)}`);
}

/** An outage at a stated time of nodes that are all down by then is a mistake. Replayed ones, in lists, may overlap. */
function checkNodesAreUp(faults: readonly (Fault | Fault[])[], { problems }: Context): void {
  const downtimes = new Map<number, End[]>();
  const outages = faults
    .flatMap((fault, index) =>
      Array.isArray(fault) ? [] : statedOutages(fault).map((outage) => ({ ...outage, index })),
    )
    .sort((a, b) => a.at - b.at || a.index - b.index);
  const reported = new Set<number>();
  for (const { index, at, kind, ends } of outages) {
    // In a rolling restart, a node is up until its turn.
    const isDown = ({ id, from }: End) => downtimes.get(id)?.some((down) => down.from <= from && from < down.until);
    if (ends.length > 0 && ends.every(isDown) && !reported.has(index)) {
      reported.add(index);
      const who = ends.length === 1 ? `node ${assertDefined(ends[0]).id} is` : "all of these nodes are";
      problems.add(["faults", index, kind], `${who} ${messageMarks.downAlready} at ${formatDuration(at)}`);
    }
    if (reported.has(index)) continue;
    for (const end of ends)
      downtimes.set(end.id, [...(downtimes.get(end.id) ?? []).filter(({ until }) => until > at), end]);
  }
}

/** When a node goes down, and comes back. */
interface End {
  readonly id: number;
  readonly from: Time;
  readonly until: Time;
}

/** Each time that a fault takes named nodes down at stated times. */
function statedOutages(fault: Fault): { at: Time; kind: string; ends: End[] }[] {
  if (!("restart" in fault) || fault.within > 0 || "random" in fault.nodes) return [];
  const { kind, nodes, each, restart } = fault;
  const times = Math.min(fault.times, Math.ceil(maxEnds / Math.max(1, nodes.length)));
  return Array.from({ length: times }, (_, time) => {
    const at = fault.at + time * (fault.every ?? 0);
    const ends = nodes.map((id, step) => {
      const from = at + step * each + ("drain" in fault ? fault.drain : 0);
      return { id, from, until: from + (restart ?? Number.POSITIVE_INFINITY) };
    });
    return { at, kind, ends };
  });
}

/** For a fault that recurs very often, only this many occurrences are checked. */
const maxEnds = 100_000;

/** From the first node to the last, where it is one after the other; a node that stops takes its time for it. */
function steps(fault: Fault): Duration {
  if (!("each" in fault)) return 0;
  const count = "random" in fault.nodes ? fault.nodes.random : fault.nodes.length;
  return Math.max(0, count - 1) * fault.each + ("drain" in fault ? fault.drain : 0);
}

function lasts(fault: Exclude<Fault, { kind: "churn" }>): Duration {
  const lasts = "for" in fault ? fault.for : "restart" in fault ? (fault.restart ?? 0) : 0;
  return Number.isFinite(lasts) ? lasts : 0;
}

/**
 * The sites and regions that faults name. Reports prefer a group's name to another one for the same nodes, unless the
 * scenario has used that.
 */
export function namedTargets(
  faults: readonly DeclaredFault[],
  names: NodeNames,
  nodes: readonly NodePlace[],
): { readonly faultTargets?: readonly NamedNodes[] } {
  if (faults.length === 0) return {};
  const groups = new Set(["all", ...nodes.map(({ group }) => group)]);
  const faultTargets = [...new Set(textsIn(faults))].flatMap((name) => {
    const members = groups.has(name) || (/^[\d -]+$/.test(name) && !names.known.includes(name)) ? [] : names.seek(name);
    return typeof members === "string" || members.length === 0 ? [] : { name, members };
  });
  return faultTargets.length === 0 ? {} : { faultTargets };
}

function textsIn(value: unknown): string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(textsIn) : [];
}
