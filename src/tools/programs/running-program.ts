import { inspect } from "node:util";
import { gaugeProblem } from "../../kernel/gauge.ts";
import type { Program, ProgramHost, ProgramNode } from "../../protocols/program.ts";
import type { Item, Node } from "../../protocols/protocol.ts";
import { PublishedItem } from "../../simulation/hosted/items.ts";
import type { CallReply } from "../../simulation/system.ts";
import { ipOfNode, nodeInText } from "./addresses.ts";
import { dataDirOf } from "./builtins/disk.ts";
import { exitProcess, sendSignal } from "./builtins/process.ts";
import { deepError, type Life } from "./life.ts";
import { cloneForCall } from "./parcel.ts";
import { bytesOfValue, type PublishedValues } from "./published-values.ts";
import { type ProgramDatagram, udpPortsOf } from "./sockets/udp-handle.ts";

/** One life of a program, as the node of an ordinary protocol. Calls wait until its start has settled. */
export class RunningProgram implements Node {
  readonly life: Life;
  /** Null until its start has settled. */
  node: ProgramNode | null = null;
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
      this.#whenStarted((node) => {
        this.node = node;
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
      if (node.stop === undefined) return void this.#terminate();
      life.isStopping = true;
      await node.stop();
      // What `stop` has handed to its sockets leaves in the ticks that follow.
      life.soon(() => exitProcess(life, 0));
    };
    life.turn(() => (this.node === null && this.#terminate()) || this.#whenStarted(stop));
  }

  /** Without a drain, the listeners of SIGTERM get one turn. */
  stopAtOnce(): void {
    const { life } = this;
    if (life.host.isSuspended || this.node?.stop !== undefined) return;
    life.host.call(() => life.turn(() => this.#terminate()));
  }

  /** Returns whether it listens for SIGTERM. If not, it ignores the signal, as a container's first process does. */
  #terminate(): boolean {
    this.life.isStopping ||= this.life.events.listenerCount("SIGTERM") > 0;
    return sendSignal(this.life, "SIGTERM");
  }

  /** A value that a test publishes is measured like those of the workload. */
  call(method: string, values: readonly unknown[], reply: CallReply): void {
    const { life } = this;
    this.#context.hasCalls = true;
    const answer = () =>
      this.#started
        .then((node) => invoke(node, method, values))
        .then((result) => cloneForCall(method, result))
        .then(
          (result) => life.hasEnded || reply.resolve(result),
          (error) => life.hasEnded || reply.reject(error),
        );
    const [key, data] = [values[0], bytesOfValue(values[1])];
    if (method === "publish" && typeof key === "string" && data !== null) {
      this.#chosen.push({ key, data, invoke: () => life.turn(answer) });
      life.host.publish([{ key, data, ttl: 0 }]);
    } else {
      life.host.call(() => life.turn(answer));
    }
  }

  #whenStarted(action: (node: ProgramNode) => unknown): void {
    this.#started.then(action).catch((error) => this.life.fail(error));
  }
}

function invoke(node: ProgramNode, method: string, values: readonly unknown[]): unknown {
  const member = node[method];
  if (typeof member === "function") return member.apply(node, values);
  throw new TypeError(`the program returned no method ${method}: return { ${method}(…) { … } }`);
}

interface ProgramContext {
  readonly optionsOf: (node: number) => ProgramHost["options"];
  readonly values: PublishedValues;
  /** A test has called a method, which may have sent values that nobody published. */
  hasCalls: boolean;
}

const states = ["alive", "suspect", "dead", "left"];

function programHost(life: Life, context: ProgramContext): ProgramHost {
  const { host } = life;
  const { id, nodes } = host;
  // Not thrown: a library might swallow the error, and the metrics would be silently wrong.
  const misuse = (expected: string, found: unknown) =>
    life.fail(
      deepError(`${expected}, found ${inspect(found, { maxStringLength: 40, depth: 0, breakLength: Infinity })}`),
    );
  return {
    id,
    nodes,
    life: host.life,
    address: life.address,
    seeds: host.seeds.filter((seed) => seed !== id).map(ipOfNode),
    options: context.optionsOf(id),
    get dataDir() {
      host.trace.hostUsed("dataDir");
      return dataDirOf(life);
    },
    addressOf: ipOfNode,
    idOf: (address) => nodeInText(String(address), nodes),
    deliver(value) {
      const bytes = bytesOfValue(value);
      const item = bytes && context.values.itemOf(bytes);
      if (item) life.afterTurn(() => deliver(life, item));
      else if (!context.hasCalls)
        misuse("deliver: expected one whole value that publish was given", bytes?.toString() ?? value);
    },
    gauge(name: string, value: number) {
      const problem = gaugeProblem(name, value);
      if (problem === null) life.afterTurn(() => host.gauge(name, value));
      else life.fail(deepError(problem));
    },
    state(read: () => unknown) {
      if (typeof read === "function") life.afterTurn(() => host.state(() => readInTurn(life, read)));
      else misuse("state: expected a function, as in host.state(() => map)", read);
    },
    sees(peer, state) {
      if (!(Number.isInteger(peer) && peer >= 1 && peer <= nodes))
        misuse(`sees: expected a node from 1 to ${nodes}`, peer);
      else if (!states.includes(state)) misuse(`sees: expected one of ${states.join(", ")}`, state);
      else if (life.cluster.run.scenario.cluster.descriptors) life.afterTurn(() => host.sees(peer, state));
    },
  };
}

/** In a turn, the function sees its own process's clock, files and globals. */
function readInTurn(life: Life, read: () => unknown): unknown {
  let state: unknown = null;
  life.turn(() => {
    try {
      state = read();
    } catch (error) {
      life.fail(error);
    }
  });
  return state;
}

/** The bytes are opaque, so the sender is a guess. It shows in the page's replay, and in no metric. */
function deliver({ host, lastSender }: Life, item: Item): void {
  const record = PublishedItem.recordOf(item);
  const from = record.held[lastSender] === item.version ? lastSender : item.origin;
  record.wasSent[from] = 1;
  host.deliver(item, from);
}
