import { clusterIdKey } from "../../gossip/keys.ts";
import type { Random } from "../../kernel/random.ts";
import { millisecond, type Time } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import { UserError } from "../../kernel/user-error.ts";
import { AppNode } from "../../node/app/app-node.ts";
import type { App, AppOptions } from "../../node/app/interface.ts";
import { asError } from "../../node/app/listeners.ts";
import { isFirstNode, type Platform, timingOf } from "../../node/app/platform.ts";
import { runApp } from "../../node/app/run-app.ts";
import type { PeerState } from "../../protocols/protocol.ts";
import { isLibraryCluster } from "../../scenario/cockroach/library-nodes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { ApplicationItem } from "../../scenario/workload/settings.ts";
import { addressOf } from "../../simulation/address.ts";
import type { CodeMoment } from "../../simulation/hosted/code.ts";
import type { Machine } from "../../simulation/machine.ts";
import type { Publication, Workload } from "../../simulation/workload/publishers.ts";
import type { CockroachNode } from "../node.ts";
import { MachinePlatform } from "./machine-platform.ts";
import type { CockroachPublishers } from "./publishers.ts";

/** The code of an application, ready to run. A scenario has only its text: the runner makes this of it. */
export interface AppCode {
  /** The application for one more process. `fail` ends the run, for code that does what a simulation cannot allow. */
  load(fail: (error: Error) => void): App;
  /** What to throw when an error of the application ends the run. */
  failure(error: Error, at: CodeMoment): unknown;
  /** An error that the node survives, and for which the application has no listener. */
  warn(error: Error, at: CodeMoment): void;
  /** An error in one line, with its file, line, node and time. */
  describe(error: Error, at: CodeMoment): string;
}

/** For library nodes without an application. Nobody listens to their errors, so each ends the run. */
export function noAppCode(scenarioName: string): AppCode {
  const describe: AppCode["describe"] = ({ message }, { node, time }) =>
    `${scenarioName}: node ${node} at ${formatDuration(time)}: ${message}`;
  const failure: AppCode["failure"] = (error, at) => new UserError(describe(error, at));
  return {
    load: () => () => {},
    describe,
    failure,
    warn(error, at) {
      throw failure(error, at);
    },
  };
}

/** The world, as an application needs it. */
export interface AppWorld extends CockroachPublishers {
  machine(id: number): Machine;
  /** Null while it is down. */
  node(id: number): CockroachNode | null;
}

/** Runs an application in each process of each node: from its start, when it has an id, until it crashes or stops. */
export class Applications implements Workload {
  readonly #item: ApplicationItem;
  readonly #code: AppCode;
  readonly #random: Random;
  readonly #world: AppWorld;
  readonly #cluster: { readonly isGuest: boolean; readonly hasFixedOverlay: boolean };
  readonly #running = new Map<number, AppNode>();
  /** By first node: until when its callers wait with it. Real ones ask at each ping whether it is still waiting. */
  readonly #waitsUntil = new Map<number, Time>();
  /** What the workload wrote before a process had started its library node. */
  readonly #early = new WeakMap<CockroachNode, readonly Publication[]>();

  constructor(item: ApplicationItem, code: AppCode, random: Random, world: AppWorld, scenario: Scenario) {
    this.#item = item;
    this.#code = code;
    this.#random = random;
    this.#world = world;
    this.#cluster = {
      isGuest: !isLibraryCluster(scenario),
      hasFixedOverlay: scenario.cluster.overlay !== undefined,
    };
  }

  nodeStarted(id: number): void {
    const machine = this.#world.machine(id);
    const core = this.#world.node(id);
    core?.perform(() => this.#start(machine, core));
  }

  /** The library's node in a running process. */
  nodeOf(id: number): AppNode | undefined {
    return this.#running.get(id);
  }

  /** Writes the workload's values as an application would. */
  write(core: CockroachNode, publications: readonly Publication[]): void {
    const node = this.#running.get(core.id);
    if (node === undefined) {
      this.#early.set(core, [...(this.#early.get(core) ?? []), ...publications]);
      return;
    }
    if (node.hasStopped) return;
    for (const { key, data, ttl } of publications) {
      node.listeners.guard(() => {
        // The founder's, where nodes wait for their ids.
        if (key === clusterIdKey) core.gossip.addInfos([{ key, data, ttl }]);
        else if (data.length === 0) node.removeInfo(key);
        else node.addInfo(key, data, ttl === 0 ? {} : { ttl: ttl / millisecond });
      }, true);
    }
  }

  nodeConnected(): void {}

  nodeStopping(id: number): void {
    this.#world.node(id)?.perform(() => this.#running.get(id)?.leave());
  }

  #start(machine: Machine, core: CockroachNode): void {
    const { id, life } = machine;
    const random = this.#random.fork(`node ${id} life ${life}`);
    const platform = this.#platformOf(machine, core, random.fork("node"));
    const node = new AppNode(platform);
    const { founding, ping } = platform.timing;
    if (isFirstNode(platform)) this.#waitsUntil.set(id, this.#world.scheduler.now + founding + ping);
    this.#running.set(id, node);
    core.host.onExit = () => {
      this.#running.delete(id);
      node.crash();
    };
    traceMembers(node, core);
    node.start();
    this.write(core, this.#early.get(core) ?? []);
    this.#early.delete(core);
    const { host } = machine;
    const own = random.fork("application");
    const fail = (error: unknown) => platform.unhandled(asError(error), true);
    try {
      runApp(node, platform, {
        app: this.#code.load(fail),
        options: this.#optionsOf(id),
        random: () => own.uniform(),
        onGauge: (name, value) => core.trace.gauged(this.#world.scheduler.now, id, name, value),
        watchTimer: (delay, repeats) => host?.watchTimer(delay, repeats) ?? null,
        onState: (read) =>
          machine.host?.offerState(read, (error) =>
            this.#code.failure(asError(error), { node: id, time: this.#world.scheduler.now }),
          ),
      });
    } catch (error) {
      fail(error);
    }
  }

  #platformOf(machine: Machine, core: CockroachNode, random: Random): Platform {
    const world = this.#world;
    const { id } = machine;
    return new MachinePlatform({
      ...this.#cluster,
      machine,
      node: core,
      random,
      timing: timingOf(this.#item.failureTimeout),
      founds: world.isFounder(id) || core.joinAddresses.includes(core.options.address),
      founders: () => [...this.#waitsUntil.keys()].map(addressOf),
      awaitsFounder: () =>
        [...this.#waitsUntil].some(([first, until]) => world.scheduler.now < until && world.reaches(id, first)),
      describe: () => world.descriptors && world.publishDescriptor(id),
      warn: (error) => {
        const at = { node: id, time: world.scheduler.now };
        core.trace.appFailed(error.name, () => this.#code.describe(error, at));
        this.#code.warn(error, at);
      },
      failure: (error) => this.#code.failure(error, { node: id, time: world.scheduler.now }),
    });
  }

  #optionsOf(id: number): AppOptions {
    const filled = (value: AppOptions[string]) => (typeof value === "string" ? this.#world.filledIn(value, id) : value);
    return Object.fromEntries(Object.entries(this.#item.options).map(([name, value]) => [name, filled(value)]));
  }
}

/** Reports each change of a library node's `members()` to the trace. */
function traceMembers(node: AppNode, { id, trace, scheduler }: CockroachNode): void {
  const report = (peer: number, state: PeerState) => trace.memberChanged(scheduler.now, id, peer, state);
  // A restarted peer leaves and joins within one event, which is no gap in membership.
  const dropped = new Set<number>();
  node.on("leave", ({ id: peer }, reason) => {
    dropped.add(peer);
    scheduler.schedule(0, () => dropped.delete(peer) && report(peer, reason === "left" ? "left" : "dead"), id);
  });
  node.on("join", ({ id: peer }) => {
    dropped.delete(peer);
    report(peer, "alive");
  });
  // An application may stop its node without any fault.
  node.beforeLeaving(() => trace.leaving(scheduler.now, id));
  report(id, "alive");
}
