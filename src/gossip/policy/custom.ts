import { CustomFacts, frozen } from "./custom-facts.ts";
import type { LinkFacts, LinkPolicy } from "./link-policy.ts";
import type { NodeFacts, Policy, PolicyFactory } from "./policy.ts";
import { shippedPolicy } from "./shipped.ts";

/**
 * A user's policy.
 *
 * Rules: P1, P5.
 */
export interface GossipPolicy<Options = PolicyOptions> {
  /**
   * Announced to other nodes: letters, digits, dots and hyphens. Change it when the meaning of its stamps or heartbeats
   * changes.
   */
  readonly name: string;
  /**
   * Called for each life of each node, while only `node.options`, `elapsed` and `uniform` can be read. What the result
   * leaves out is decided as shipped.
   *
   * An unknown method is an error, except in a class, which may have helpers. No method may be async. An exception or
   * an invalid result ends a simulation; a real node emits `error`, and falls back to the shipped policy.
   */
  start(node: NodeFacts, options: Options): Partial<Omit<Policy, "name">>;
}

export type PolicyOptions = Readonly<Record<string, string | number | boolean>>;

/** Throws `TypeError` unless a user's value is a policy. */
export function checkedPolicy(value: unknown): GossipPolicy {
  const { name, start } = Object(value);
  if (typeof name !== "string" || typeof start !== "function")
    throw new TypeError('expected a policy: { name: "…", start(node, options) { … } }');
  if (!/^[A-Za-z][\w.-]{0,39}$/.test(name))
    throw new TypeError(`name: expected up to 40 letters, digits, dots and hyphens, found ${JSON.stringify(name)}`);
  if (/^(?:shipped|regional(?:-\d+)?)$/.test(name)) throw new TypeError(`name: "${name}" is reserved`);
  return value as GossipPolicy;
}

/**
 * Takes what a policy throws, or what is wrong with its answer. If it returns, the node goes on with the shipped
 * answer.
 */
export type PolicyFailure = (error: unknown, node: NodeFacts) => void;

/** What a member may be, or a method may answer. */
type Check = readonly [expected: string, fits: (answer: unknown, node: NodeFacts) => boolean];

/** What an async method throws would be lost, or end the process. */
const nothing: Check = ["at once", (answer) => !(answer instanceof Promise)];
const boolean: Check = ["true or false", (answer) => typeof answer === "boolean"];
const time: Check = ["a time in nanoseconds", (answer) => typeof answer === "number" && !Number.isNaN(answer)];
const span: Check = ["nanoseconds, 0 or more", (answer) => Number.isFinite(answer) && Number(answer) >= 0];
const isAddress = (answer: unknown) => typeof answer === "string" && answer !== "";

const nodeChecks = {
  peers: ["a list of addresses", (answer) => Array.isArray(answer) && answer.every(isAddress)],
  bootstraps: boolean,
  bootstrapsAt: boolean,
  followsForward: boolean,
  shortcut: ["an address or null", (answer) => answer === null || isAddress(answer)],
  cull: ["a node id or null", (answer) => answer === null || Number.isInteger(answer)],
  admit: [
    '"accept", "reject", or { forwardTo } with one of node.admitted()',
    (answer, node) => answer === "accept" || answer === "reject" || node.admitted().includes(Object(answer).forwardTo),
  ],
  limits: [
    "{ outgoing, incoming }, each at least 1",
    (answer) => Object(answer).outgoing >= 1 && Object(answer).incoming >= 1,
  ],
  keeps: boolean,
  hungUp: nothing,
  link: ["an object with dueAt(info)", (answer) => typeof Object(answer).dueAt === "function"],
} satisfies Record<Exclude<keyof Policy, "name" | keyof typeof spans>, Check>;

const spans = { reviewInterval: span, longestWait: span };

const linkChecks = {
  dueAt: time,
  goesAlong: boolean,
  overdue: nothing,
  stamps: ['"changed", "unimplied" or "none"', (answer) => ["changed", "unimplied", "none"].includes(String(answer))],
  heartbeatAt: time,
} satisfies Record<keyof LinkPolicy, Check>;

const atOnce: LinkPolicy = { dueAt: ({ since }) => since };

/** A user's policy for the core, with every answer checked. */
export function customPolicy(given: GossipPolicy, options: PolicyOptions, failed: PolicyFailure): PolicyFactory {
  return (node) => {
    const facts = new CustomFacts(node);
    const guard = new Guard(node, failed);
    const start = () => checkedMembers(handled(given.start(facts.node, options)), given);
    const own = guard.attempt(() => facts.whileBuilding(start)) ?? {};
    const policy = guard.over(shippedPolicy(node), own, nodeChecks);
    const { link, keeps, limits, shortcut } = policy;
    const guardedLink = (of: LinkFacts) => guard.over(atOnce, link?.(facts.link(of)) ?? {}, linkChecks, frozen);
    const numbers = Object.keys(spans).map((name) => [name, Reflect.get(own, name)]);
    return {
      ...policy,
      ...Object.fromEntries(numbers),
      ...(link && { link: guardedLink }),
      ...(keeps && { keeps: (of: LinkFacts) => keeps(facts.link(of)) }),
      ...(Reflect.get(own, "shortcut") !== undefined && { shortcut: paced(shortcut, node) }),
      limits: (known: number) => (known === 0 ? facts.whileBuilding(() => limits(0)) : limits(known)),
      name: given.name,
    };
  };
}

const shortcutPause = 100_000_000;

/**
 * Every dial brings messages, and every message asks for a shortcut: an answer that stays the same would dial without
 * end.
 */
function paced(shortcut: Policy["shortcut"], node: NodeFacts): Policy["shortcut"] {
  let notBefore = Number.NEGATIVE_INFINITY;
  return () => {
    const address = node.elapsed() < notBefore ? null : shortcut();
    if (address === null || address === node.addressOf(node.nodeId()) || node.isDialled(address)) return null;
    if (node.admitted().some((peer) => peer.address === address)) return null;
    notBefore = node.elapsed() + shortcutPause;
    return address;
  };
}

/** A promise is reported as a wrong answer; its rejection must not end the process as well. */
function handled(answer: unknown): unknown {
  if (answer instanceof Promise) answer.catch(() => {});
  return answer;
}

function checkedMembers(own: unknown, given: GossipPolicy): object {
  if (typeof own !== "object" || own === null || "then" in own)
    throw new TypeError(`start: expected an object with the policy's methods, found ${shown(own)}`);
  for (const [name, [expected, fits]] of Object.entries(spans)) {
    const value = Reflect.get(own, name);
    if (value !== undefined && !fits(value, undefined as never))
      throw new TypeError(`${name}: expected ${expected}, found ${shown(value)}`);
  }
  const stray = Object.keys({ ...nodeChecks, ...spans }).find((name) => name in given && !(name in own));
  if (stray !== undefined) throw new TypeError(`${stray}: belongs in the object that start returns, not beside start`);
  return own;
}

class Guard {
  readonly #node: NodeFacts;
  readonly #failed: PolicyFailure;

  constructor(node: NodeFacts, failed: PolicyFailure) {
    this.#node = node;
    this.#failed = failed;
  }

  attempt<Result>(action: () => Result): Result | undefined {
    try {
      return action();
    } catch (error) {
      this.#failed(error, this.#node);
      return undefined;
    }
  }

  /**
   * The methods of `own`, checked; and where it has none or one fails, those of `usual`. Their arguments go through
   * `handed`.
   */
  over<Methods extends object>(
    usual: Methods,
    own: object,
    checks: Readonly<Record<string, Check>>,
    handed = (value: unknown) => value,
  ): Methods {
    this.attempt(() => checkNames(own, Object.keys(checks)));
    const methods = Object.entries(checks).flatMap(([name, check]) => {
      const [fallback, method] = [usual, own].map((owner) => boundMethod(owner, name));
      if (method === undefined) return fallback === undefined ? [] : [[name, fallback]];
      const checked = (...values: unknown[]) => {
        const result = this.attempt(() => [this.#checked(name, handled(method(...values.map(handed))), check)]);
        return result === undefined ? fallback?.(...values) : result[0];
      };
      return [[name, checked]];
    });
    return Object.fromEntries(methods);
  }

  #checked(name: string, answer: unknown, [expected, fits]: Check): unknown {
    if (fits(answer, this.#node)) return answer;
    throw new TypeError(`${name}: expected it to return ${expected}, found ${shown(answer)}`);
  }
}

/**
 * A misspelt method would silently leave the decision to the shipped policy. Those of a class are not listed, and may
 * be its own business.
 */
function checkNames(own: object, known: readonly string[]): void {
  for (const [name, value] of Object.entries(own)) {
    const isMethod = typeof value === "function";
    if (isMethod && !known.includes(name)) throw new TypeError(`unknown method ${name}; expected ${known.join(", ")}`);
    if (!isMethod && value !== undefined && known.includes(name))
      throw new TypeError(`${name}: expected a function, found ${shown(value)}`);
  }
}

function boundMethod(owner: object, name: string): ((...values: unknown[]) => unknown) | undefined {
  const method: unknown = Reflect.get(owner, name);
  return typeof method === "function" ? method.bind(owner) : undefined;
}

function shown(value: unknown): string {
  if (value instanceof Promise) return "a promise";
  if (Array.isArray(value)) return `[${value.slice(0, 4).map(shown).join(", ")}]`;
  if (typeof value === "object" && value !== null) return `{ ${Object.keys(value).join(", ")} }`;
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}
