import type { Program, ProgramNode } from "../../protocols/program.ts";
import type { Item, Node } from "../../protocols/protocol.ts";
import type { CallReply } from "../../simulation/system.ts";
import { exitSignal, type Life } from "./life.ts";
import { cloneForCall } from "./parcel.ts";
import { type ProgramContext, programHost } from "./program-host.ts";
import { bytesOfValue } from "./published-values.ts";
import { type ProgramDatagram, udpPortsOf } from "./sockets/udp-handle.ts";

/** One life of a program, as the node of an ordinary protocol. Calls wait until its start has settled. */
export class RunningProgram implements Node {
  readonly life: Life;
  hasStarted = false;
  readonly #context: ProgramContext;
  #started!: Promise<ProgramNode>;
  /** A test's calls of `publish`, which wait for the simulator to make their items. */
  readonly #chosen: { readonly key: string; readonly data: Buffer; readonly invoke: () => void }[] = [];

  constructor(life: Life, context: ProgramContext, load: (life: Life) => Promise<Program>) {
    this.life = life;
    this.#context = context;
    life.turn(() => {
      this.#started = load(life)
        .then((program) => program(programHost(life, context)))
        .then(Object);
      this.#whenStarted(() => {
        this.hasStarted = true;
      });
    });
  }

  publish(item: Item): void {
    const { values } = this.#context;
    const [chosen] = this.#chosen;
    if (chosen?.key === item.key && chosen.data.length === item.bytes) {
      this.#chosen.shift();
      values.choose(item, chosen.data);
      chosen.invoke();
    } else if (!this.life.isStopping) {
      const value = values.valueOf(item);
      this.life.turn(() => this.#whenStarted((node) => invoke(node, "publish", [item.key, value])));
    }
  }

  receive(sender: number, message: unknown): void {
    const [life, datagram] = [this.life, message as ProgramDatagram];
    life.lastSender = sender;
    life.turn(() => udpPortsOf(life).find(datagram.to)?.receive(datagram));
  }

  leave(): void {
    const { life } = this;
    const stop = async (node: ProgramNode) => {
      if (node.stop === undefined) return;
      life.isStopping = true;
      await node.stop();
      // What `stop` has handed to its sockets leaves in the ticks that follow.
      life.soon(() => life.afterTurn(() => life.host.exit()));
    };
    life.turn(() => this.#whenStarted(stop));
  }

  /** A value that a test publishes is measured like those of the workload. */
  call(method: string, values: readonly unknown[], reply: CallReply): void {
    const { life } = this;
    this.#context.hasCalls = true;
    const answer = () =>
      this.#started
        .then((node) => invoke(node, method, values))
        .then((result) => cloneForCall(method, result))
        .then(reply.resolve, reply.reject);
    const [key, data] = [values[0], bytesOfValue(values[1])];
    if (method === "publish" && typeof key === "string" && data !== null) {
      this.#chosen.push({ key, data, invoke: () => life.turn(answer) });
      life.host.publish([{ key, data, ttl: 0 }]);
    } else {
      life.host.call(() => life.turn(answer));
    }
  }

  #whenStarted(action: (node: ProgramNode) => unknown): void {
    this.#started.then(action).catch((error) => error !== exitSignal && this.life.fail(error));
  }
}

function invoke(node: ProgramNode, method: string, values: readonly unknown[]): unknown {
  const member = node[method];
  if (typeof member === "function") return member.apply(node, values);
  throw new TypeError(`the program returned no method ${method}: return { ${method}(…) { … } }`);
}
