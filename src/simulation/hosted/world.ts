import { present } from "../../kernel/assert.ts";
import { formatDuration } from "../../kernel/units.ts";
import type { Endpoint } from "../../network/endpoint.ts";
import { plainSockets } from "../../network/network.ts";
import { kindsOf } from "../../protocol/declarations.ts";
import type { Protocol } from "../../protocol/protocol.ts";
import { overlayNeighbours } from "../../scenario/overlay/graph.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Machine } from "../machine.ts";
import type { Workload } from "../workload/publishers.ts";
import { World, type WorldOptions } from "../world.ts";
import type { ProtocolCode } from "./code.ts";
import { ItemMaker } from "./items.ts";
import { HostedProcess, type HostedRun } from "./process.ts";
import { TimerPool } from "./timers.ts";

/** A run of a `Protocol`, over UDP and plain TCP. */
export class HostedWorld extends World<HostedProcess> implements HostedRun {
  readonly machines: readonly Machine<HostedProcess>[];
  readonly endpoints: readonly Endpoint[];
  protected readonly workloads: readonly Workload[];
  readonly code: ProtocolCode;
  readonly protocol: Protocol;
  readonly kinds: readonly string[];
  readonly parts: readonly string[];
  readonly items: ItemMaker;
  readonly timers = new TimerPool();
  isObserved = false;
  /** By node id - 1; null without a fixed overlay. */
  readonly #neighbours: ReturnType<typeof overlayNeighbours> | null;

  constructor(scenario: Scenario, options: WorldOptions, code: ProtocolCode) {
    super(scenario, options, plainSockets(scenario.network.transport));
    const { overlay, nodes } = scenario.cluster;
    this.code = code;
    this.protocol = code.load();
    this.kinds = kindsOf(this.protocol);
    this.parts = this.protocol.parts ?? [];
    this.items = new ItemMaker(nodes.length);
    this.#neighbours = overlay === undefined ? null : overlayNeighbours(overlay, nodes.length);
    this.machines = this.createMachines(() => true);
    this.endpoints = this.machines.map(({ endpoint }) => endpoint);
    this.workloads = this.createWorkloads(() => {
      throw new Error(`${this.protocol.name} has neither background traffic nor applications`);
    });
    if (scenario.invariants !== null) this.#checkEachBin();
  }

  launch(machine: Machine<HostedProcess>): HostedProcess {
    return new HostedProcess(this.processOptions(machine), this, machine);
  }

  startNode({ id }: Machine<HostedProcess>, host: HostedProcess): void {
    host.start();
    for (const workload of this.workloads) workload.nodeStarted(id);
  }

  override announceStop(id: number): void {
    this.machine(id).host?.leave();
  }

  seedsOf(id: number): readonly number[] {
    if (this.#neighbours === null) return this.joinList(id);
    const { dials, admits } = present(this.#neighbours[id - 1]);
    return [...new Set([...dials, ...admits])].sort((a, b) => a - b);
  }

  siteOf(id: number): string {
    return present(this.scenario.network.sites[this.machine(id).place.site]);
  }

  finish(): void {
    if (this.scenario.invariants !== null) this.#checkInvariants();
  }

  #checkEachBin(): void {
    this.scheduler.schedule(this.scenario.measure.bin, () => {
      this.#checkInvariants();
      this.#checkEachBin();
    });
  }

  #checkInvariants(): void {
    const time = this.scheduler.now;
    for (const [invariant, check] of Object.entries(this.protocol.invariants ?? {})) {
      for (const { id, host } of this.machines) {
        const node = host?.node;
        if (host === null || node == null || host.isSuspended) continue;
        host.call(() => {
          const problem = check(node);
          if (problem == null) return;
          this.trace.broke({
            invariant,
            time,
            text: `${invariant}: node ${id} at ${formatDuration(time)}: ${problem}`,
          });
        });
      }
    }
  }
}
