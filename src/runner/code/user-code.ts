import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { isMainThread } from "node:worker_threads";
import type { PolicyCode } from "../../cockroach/policies.ts";
import type { AppCode } from "../../cockroach/workload/applications.ts";
import { checkedPolicy, type GossipPolicy } from "../../gossip/policy/custom.ts";
import type { App } from "../../node/app/interface.ts";
import { checkedProtocol, ownMetricsOf } from "../../protocols/declarations.ts";
import type { Protocol, ProtocolDeclarations } from "../../protocols/protocol.ts";
import { isOf } from "../../scenario/metrics/catalog.ts";
import { suggestion } from "../../scenario/nearest-name.ts";
import { readOptions } from "../../scenario/protocol/read-options.ts";
import { isCockroach, isProgram } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { applicationOf } from "../../scenario/workload/settings.ts";
import type { ProtocolCode } from "../../simulation/code.ts";
import { type CodeKind, failureIn, loadCode } from "./loader.ts";

/** Code that a program passes in place of the scenario's modules. It cannot be sent to another thread. */
export interface GivenCode {
  readonly app?: App | undefined;
  /** Takes the errors of the application's callbacks, which its nodes survive. */
  readonly onAppError?: (error: Error) => void;
  /** Takes the errors that end a process of a program. */
  readonly onProgramError?: (error: unknown) => void;
  readonly protocol?: Protocol | undefined;
  readonly policy?: GossipPolicy | undefined;
}

const applications: CodeKind<App> = {
  missing: "a scenario with appKeys runs only from code: simulate(scenario, { app })",
  exportOf(exports) {
    const app: unknown = typeof exports === "function" ? exports : Object(exports).default;
    if (typeof app === "function") return app as App;
    throw new TypeError("expected an application as the default export: export default (node, host) => { … }");
  },
};

const protocols: CodeKind<Protocol> = {
  missing: "this protocol runs only from code: simulate(scenario, { protocol })",
  exportOf: (exports) => checkedProtocol(objectWithStart(exports, "protocol", "host")),
};

const policies: CodeKind<GossipPolicy> = {
  missing: '"custom" needs protocol.policy.module, or runs from code: simulate(scenario, { policy })',
  exportOf: (exports) => checkedPolicy(objectWithStart(exports, "policy", "node")),
  substitutes: { timer: "reviewInterval or dueAt", clock: "node.elapsed()", random: "node.uniform()" },
};

function objectWithStart(exports: unknown, kind: string, parameter: string): unknown {
  const all = Object(exports);
  if (all.default !== undefined || all.start !== undefined) return all.default ?? all;
  throw new Error(`expected a ${kind} as the default export: export default { name: "…", start(${parameter}) { … } }`);
}

/** Different warnings of one run. An application that fails on one node mostly does so on all. */
const maxWarnings = 3;

/** A worker runs seed after seed, and would repeat the same warnings for each. */
const warnedInWorker = new Set<string>();

/** The scenario's application, if it has one. Its module is first evaluated when a node starts. */
export function loadApplication(
  scenario: Scenario,
  given?: App,
  onError?: GivenCode["onAppError"],
): AppCode | undefined {
  const item = applicationOf(scenario);
  if (item == null) return undefined;
  const code = loadCode(applications, { ...item, name: "app", given });
  const warned = isMainThread ? new Set<string>() : warnedInWorker;
  return {
    ...code,
    describe(error, at) {
      const { message } = code.failure(error, at);
      return given === undefined ? message : message.replace(/^app/, (name) => thrownAt(error) ?? name);
    },
    warn(error, at) {
      if (onError !== undefined) return onError(code.failure(error, at));
      if (warned.size >= maxWarnings || warned.has(error.message)) return;
      warned.add(error.message);
      process.emitWarning(code.failure(error, at).message, "GossipWarning");
    },
  };
}

/** The user's policy, if the scenario has one. Throws `UserError` if it does not load. */
export function loadPolicy({ customPolicy }: Scenario, given?: GossipPolicy): PolicyCode | undefined {
  if (customPolicy === undefined) return undefined;
  const code = loadCode(policies, { ...customPolicy, name: given ? `policy ${given.name}` : "policy", given });
  try {
    code.load();
    return code;
  } catch (error) {
    throw code.failure(error, null);
  }
}

/**
 * The user's protocol, if the scenario has one. Throws `UserError` if it does not load, or does not fit the scenario.
 */
export function loadProtocol(
  scenario: Scenario,
  given?: Protocol,
): (ProtocolCode & { readonly protocol: Protocol }) | undefined {
  const settings = scenario.protocol;
  if (isCockroach(settings) || settings.module === undefined || isProgram(settings)) return undefined;
  const { load, failure } = loadCode(protocols, { ...settings, name: settings.preset, given });
  try {
    const protocol = load();
    checkFit(protocol, scenario);
    const options = readOptions(protocol.options, settings.options);
    if (protocol.period != null && typeof protocol.period !== "function")
      throw new Error("period: expected a function that returns nanoseconds, as in period: () => 60e9");
    protocol.period?.(options);
    // Evaluated once for each run, not for each node: there may be a hundred thousand.
    return { protocol, options, load: () => load(), failure };
  } catch (error) {
    throw failure(error, null);
  }
}

type ProgramRuntime = (scenario: Scenario, onError: GivenCode["onProgramError"]) => ProtocolCode;

let programRuntime: ProgramRuntime | undefined;

/** Lets this thread run programs. Their runtime patches the whole thread, so no other thread loads it. */
export function provideProgramRuntime(runtime: ProgramRuntime): void {
  programRuntime = runtime;
}

export function programDeclarations({ cluster }: Scenario): ProtocolDeclarations {
  return { name: "program", kinds: ["tcp", "udp"], membership: cluster.descriptors };
}

/** The scenario's program, if it has one. Throws `UserError` outside a program's thread. */
export function loadProgram(scenario: Scenario, onError: GivenCode["onProgramError"]): ProtocolCode | undefined {
  if (!isProgram(scenario.protocol)) return undefined;
  try {
    checkFit(programDeclarations(scenario), scenario);
    if (programRuntime !== undefined) return programRuntime(scenario, onError);
    throw new Error("a program needs a thread of its own: use simulateAll or Simulation in place of simulate");
  } catch (error) {
    throw failureIn(scenario.protocol.preset)(error, null);
  }
}

/** What a scenario cannot check before the code is loaded. */
function checkFit(protocol: ProtocolDeclarations, { cluster, expect, invariants }: Scenario): void {
  if (cluster.descriptors && !protocol.membership)
    throw new Error("the scenario has `protocol.membership`, and the protocol does not declare `membership: true`");
  if (invariants === "hold" && Object.keys(protocol.invariants ?? {}).length === 0)
    throw new Error("the scenario has `expect.invariants: hold`, and the protocol declares no `invariants`");
  const known = ownMetricsOf(protocol);
  const unknown = expect.find(({ metric }) => isOf(metric, "protocol") && !known.includes(metric))?.metric;
  if (unknown !== undefined)
    throw new Error(`expect: the protocol has no metric ${unknown}${suggestion(unknown, known)}`);
}

/** gossipsim's own code: the `src` or `dist` folder that this file is in, bundled or not. */
const ownFolder = fileURLToPath(import.meta.url).replace(/^(.*[/\\](?:src|dist)[/\\]).*$/, "$1");

/**
 * The innermost line of an error's stack that is the user's, as in `app.test.mjs:8`; null if there is none. It has no
 * folder, since reports must be the same on every machine.
 */
function thrownAt({ stack = "" }: Error): string | null {
  for (const frame of stack.split("\n")) {
    const [, place, line] = /^\s+at (?:[^(]* \()?(.+):(\d+):\d+\)?$/.exec(frame) ?? [];
    if (place === undefined || /^node:|[/\\]node_modules[/\\]/.test(place)) continue;
    const path = place.startsWith("file:///") ? fileURLToPath(place) : place;
    if (!path.startsWith(ownFolder)) return `${basename(path)}:${line}`;
  }
  return null;
}
