import type { Time } from "../../kernel/time.ts";
import { isProgram } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { HostMember, Probe } from "../../simulation/trace.ts";
import type { TracedInfo, TracedMessage } from "../../simulation/traced.ts";

/** Records what a user's protocol does with its host, to tell code that reports no delivery from lost updates. */
export class HostUseProbe implements Probe {
  readonly borrowsMessages = true;
  readonly #used = new Set<HostMember>();
  readonly #publishers = new Set<number>();
  readonly #faults = new Set<FaultEffect["kind"]>();
  readonly #isProgram: boolean;
  #hasPublisherSent = false;
  #wasPublisherHeard = false;
  #wasCopySent = false;
  #hasCopyArrived = false;

  constructor({ protocol }: Scenario) {
    this.#isProgram = isProgram(protocol);
  }

  hostUsed(member: HostMember): void {
    this.#used.add(member);
  }

  stored(_: Time, node: number, { peerId }: TracedInfo): void {
    if (peerId === 0) this.#publishers.add(node);
  }

  fault(_: Time, { kind }: FaultEffect): void {
    this.#faults.add(kind);
  }

  messageSent(_: Time, node: number, message: TracedMessage): void {
    this.#wasCopySent ||= message.infoCount > 0;
    this.#hasPublisherSent ||= this.#publishers.has(node);
  }

  messageReceived(_: Time, node: number, message: TracedMessage, from: number): void {
    this.#hasCopyArrived ||= message.infoCount > 0;
    this.#wasPublisherHeard ||= this.#hasPublisherSent && from !== node && this.#publishers.has(from);
  }

  /** Whether a module never read its clock despite a `clock` fault. Programs are exempt, since they use `Date`. */
  get ignoredClock(): boolean {
    return this.#faults.has("clock") && !this.#isProgram && !this.#used.has("wallTime");
  }

  /** Whether no node called `host.deliver`, although neither a fault nor the network silenced the publishers. */
  get neverDelivers(): boolean {
    const wasSilenced = !this.#wasPublisherHeard && (this.#hasPublisherSent || this.#faults.size > 0);
    const lostAllCopies = this.#wasCopySent && !this.#hasCopyArrived;
    return !this.#used.has("deliver") && !wasSilenced && !lostAllCopies;
  }
}
