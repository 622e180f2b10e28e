import type { Random } from "../../src/kernel/random.ts";
import { Process, type ProcessOptions } from "../../src/simulation/process.ts";

/** A process outside any run, for a node that a test starts and crashes by hand. */
export class BareProcess extends Process {
  readonly randomStream: Random;

  constructor(options: ProcessOptions & { readonly random: Random }) {
    super(options);
    this.randomStream = options.random;
  }

  get label(): string {
    return this.randomStream.label;
  }

  listen(): void {}
}
