import type { Snapshot } from "../../kernel/state.ts";
import { formatIds } from "../../scenario/cluster/node-words.ts";

/** A node and its state, or a part of that, which it may lack. */
export type Held = readonly [node: number, state: Snapshot | undefined];

const maxValues = 4;
const maxLength = 60;

/** Describes the first place where states differ, if any, as in `state["a"] is 1 on node 2; 7 on nodes 1, 3–4`. */
export function formatDisagreement(states: readonly Held[], path = "state"): string | null {
  if (!differ(states)) return null;
  const partsAt = (key: string) => states.map(([node, state]): Held => [node, state?.parts?.get(key)]);
  const isCollection = states.every(([, state]) => state?.parts !== undefined);
  const isShort = path !== "state" && states.every(([, state]) => (state?.text.length ?? 0) <= maxLength);
  const keys = new Set(
    isCollection && !isShort ? states.flatMap(([, state]) => [...(state?.parts?.keys() ?? [])]) : [],
  );
  const [first, ...others] = [...keys].filter((key) => differ(partsAt(key)));
  if (first === undefined)
    return `${path} is ${formatHolders(states.map(([node, state]) => [node, state?.text ?? "missing"]))}`;
  const more = path === "state" && others.length > 0 ? ` (${others.length + 1} of ${keys.size} entries differ)` : "";
  return `${formatDisagreement(partsAt(first), `${path}[${excerpt(first, 0)}]`)}${more}`;
}

function differ(states: readonly Held[]): boolean {
  return states.some(([, state]) => state?.text !== states[0]?.[1]?.text);
}

/** Says which nodes hold which value, the rarest first, as in `1 on node 2; 7 on nodes 1, 3–4`. */
export function formatHolders(values: readonly (readonly [node: number, text: string])[]): string {
  const holders = new Map<string, number[]>();
  for (const [node, text] of values) holders.getOrInsert(text, []).push(node);
  const shown = [...holders].sort(([, a], [, b]) => a.length - b.length).slice(0, maxValues);
  const common = commonPrefix(shown.map(([text]) => text).filter(({ length }) => length > maxLength));
  const words = shown.map(
    ([text, nodes]) => `${excerpt(text, common)} on ${nodes.length === 1 ? "node" : "nodes"} ${formatIds(nodes, 4)}`,
  );
  return [...words, ...(holders.size > maxValues ? [`${holders.size} values in all`] : [])].join("; ");
}

function commonPrefix([first = "", ...others]: readonly string[]): number {
  let length = 0;
  while (others.length > 0 && length < first.length && others.every((text) => text[length] === first[length])) length++;
  return length;
}

/** Cuts a long text down to the surroundings of `index`. */
function excerpt(text: string, index: number): string {
  if (text.length <= maxLength) return text;
  const from = Math.max(0, index - maxLength / 2);
  return `${from > 0 ? "…" : ""}${text.slice(from, from + maxLength)}${from + maxLength < text.length ? "…" : ""}`;
}
