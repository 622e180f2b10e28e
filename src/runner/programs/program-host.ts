import { inspect } from "node:util";
import type { ProgramHost } from "../../protocols/program.ts";
import type { Item } from "../../protocols/protocol.ts";
import { PublishedItem } from "../../simulation/hosted/items.ts";
import { ipOfNode, nodeInText } from "./addresses.ts";
import { deepError, type Life } from "./life.ts";
import { bytesOfValue, type PublishedValues } from "./published-values.ts";

export interface ProgramContext {
  readonly options: ProgramHost["options"];
  readonly values: PublishedValues;
  /** A test has called a method, which may have sent values that nobody published. */
  hasCalls: boolean;
}

const states = ["alive", "suspect", "dead", "left"];

export function programHost(life: Life, context: ProgramContext): ProgramHost {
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
    options: { ...context.options },
    addressOf: ipOfNode,
    idOf: (address) => nodeInText(String(address), nodes),
    deliver(value) {
      const bytes = bytesOfValue(value);
      const item = bytes && context.values.itemOf(bytes);
      if (item) life.afterTurn(() => deliver(life, item));
      else if (!context.hasCalls)
        misuse("deliver: expected one whole value that publish was given", bytes?.toString() ?? value);
    },
    sees(peer, state) {
      if (!(Number.isInteger(peer) && peer >= 1 && peer <= nodes))
        misuse(`sees: expected a node from 1 to ${nodes}`, peer);
      else if (!states.includes(state)) misuse(`sees: expected one of ${states.join(", ")}`, state);
      else if (life.cluster.run.scenario.cluster.descriptors) life.afterTurn(() => host.sees(peer, state));
    },
  };
}

/** The bytes are opaque, so the sender is a guess. It shows in the page's replay, and in no metric. */
function deliver({ host, lastSender }: Life, item: Item): void {
  const record = PublishedItem.recordOf(item);
  const from = record.held[lastSender] === item.version ? lastSender : item.origin;
  record.wasSent[from] = 1;
  host.deliver(item, from);
}
