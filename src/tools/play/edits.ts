// The playground's controls edit the scenario's text, and change nothing in it but their own values.
import { parse } from "yaml";
import { isRecord } from "../../kernel/json.ts";
import { shortForms } from "../../scenario/short-forms.ts";
import { withoutValueAt, withValueAt } from "./yaml-splice.ts";

/** Throws an `Error` that says why it cannot change the text. */
export type ScenarioEdit = (text: string) => string;

/** A fault, or an item of the workload, as the scenario writes it. */
export type WrittenItem = Readonly<Record<string, unknown>>;

/** Throws unless the text is a YAML mapping before and after. */
export function editedText(text: string, edit: ScenarioEdit): string {
  const edited = isRecord(valueAt(text, [])) ? edit(text) : "";
  if (!isRecord(valueAt(edited, []))) throw new Error("The controls cannot change this YAML.");
  return edited;
}

/** Undefined in a text that does not parse, whose mistake the engine reports. */
function valueAt(text: string, path: readonly string[]): unknown {
  try {
    return path.reduce((value, key) => value?.[key], parse(text, { logLevel: "error" }));
  } catch {
    return undefined;
  }
}

/** Where the text has a field: at its short form if it uses that. */
function writtenPath(text: string, field: string): string[] {
  const short = shortForms.find(({ long }) => long.join() === field)?.short.split(".") ?? [];
  const value = valueAt(text, short);
  return value === undefined || isRecord(value) ? field.split(".") : short;
}

export function fieldValue(text: string, field: string): unknown {
  return valueAt(text, writtenPath(text, field));
}

export function writtenItems(text: string, list: "faults" | "workload"): WrittenItem[] {
  const items = valueAt(text, [list]);
  return Array.isArray(items) ? items.map(Object) : [];
}

/** An empty value removes the field, which restores its default. */
export function setField(text: string, field: string, value: string): string {
  const path = writtenPath(text, field);
  if (value === "") return withoutValueAt(text, path);
  const preset = valueAt(text, ["protocol"]);
  const isOption = path.length > 1 && path[0] === "protocol" && typeof preset === "string";
  const long = isOption ? withValueAt(text, ["protocol"], { preset }) : text;
  return withValueAt(long, path, /^\d+$/.test(value) ? Number(value) : value);
}

/** A release's own workload follows the preset. Another protocol has neither that nor the same options. */
export function setPreset(text: string, preset: string, isSameProtocol: boolean): string {
  return writtenItems(text, "workload").reduceRight(
    (edited, { use }, index) => {
      if (use === undefined) return edited;
      if (!isSameProtocol) return withoutValueAt(edited, ["workload", index]);
      return withValueAt(edited, ["workload", index, "use", ...(isRecord(use) ? ["version"] : [])], preset);
    },
    isSameProtocol ? setField(text, "protocol.preset", preset) : withValueAt(text, ["protocol"], preset),
  );
}

/** Keeps the faults of the controls valid: halves stay halves, and a node that is gone no longer crashes. */
export function setNodes(text: string, nodes: number): string {
  const isHalves = halvesIn(text);
  return writtenItems(text, "faults").reduceRight(
    (edited, { crash, partition }, index) => {
      if ((typeof crash === "number" && crash > nodes) || (isHalves(partition) && nodes < 2))
        return withoutValueAt(edited, ["faults", index]);
      return isHalves(partition) ? withValueAt(edited, ["faults", index, "partition"], halvesOf(nodes)) : edited;
    },
    setField(text, "cluster.nodes", `${nodes}`),
  );
}

export function halvesOf(nodes: number): (string | number)[][] {
  return [[nodes < 4 ? 1 : `1-${nodes >> 1}`], ["rest"]];
}

/** Returns a test for a partition into halves of the text's present size. */
export function halvesIn(text: string): (partition: unknown) => boolean {
  const halves = halvesOf(Number(fieldValue(text, "cluster.nodes"))).join(";");
  return (partition) => Array.isArray(partition) && partition.join(";") === halves;
}

export function addFault(text: string, fault: WrittenItem): string {
  const { length } = writtenItems(text, "faults");
  return withValueAt(text, ["faults", length], fault);
}

/** As in "partition in half at 5 s for 5 s". The text need not be valid, so that a wrong fault can be removed. */
export function listedFaults(text: string): string[] {
  const isHalves = halvesIn(text);
  return writtenItems(text, "faults")
    .slice(0, 100)
    .map((fault) => inWords(isHalves(fault.partition) ? { ...fault, partition: "in half" } : fault));
}

/** A written value without its punctuation. */
export function inWords(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inWords).join(",")}]`;
  return isRecord(value) ? Object.entries(value).flat().map(inWords).join(" ") : String(value);
}
