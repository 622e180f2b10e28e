// The playground's controls edit the scenario's text, which is its only state. Comments and layout survive.
import { type Document, isMap, isScalar, isSeq, parseDocument } from "yaml";
import { shortForms } from "../../../scenario/short-forms.ts";

export type ScenarioEdit = (document: Document) => void;

/** A fault as the scenario writes it. */
export type WrittenFault = Readonly<Record<string, unknown>>;

/** Null for a text that is not a YAML mapping, or would not stay one. */
export function editedText(text: string, edit: ScenarioEdit): string | null {
  const document = parseDocument(text);
  if (document.errors.length > 0 || !isMap(document.contents)) return null;
  edit(document);
  try {
    return document.toString({ lineWidth: 0 });
  } catch {
    // The edit removed an anchor that an alias needs.
    return null;
  }
}

/** Where the document has a field: at its short form if it uses that. */
export function writtenPath(document: Document, field: string): string[] {
  const short = shortForms.find(({ long }) => long.join() === field)?.short.split(".");
  return short && isScalar(document.getIn(short, true)) ? short : field.split(".");
}

/** An empty value removes the field, which restores its default. */
export function setField(document: Document, field: string, value: string): void {
  const path = writtenPath(document, field);
  const preset = document.get("protocol");
  if (path.length > 1 && path[0] === "protocol" && preset && !isMap(preset))
    document.set("protocol", document.createNode({ preset }, { flow: true }));
  for (let length = 1; length < path.length; length++) {
    const parent = path.slice(0, length);
    if (!isMap(document.getIn(parent))) document.setIn(parent, document.createNode({}));
  }
  if (value === "") document.deleteIn(path);
  else document.setIn(path, document.createNode(/^\d+$/.test(value) ? Number(value) : value));
}

/** A release's own workload follows the preset. Another protocol has neither that nor the same options. */
export function setPreset(document: Document, preset: string, isSameProtocol: boolean): void {
  if (!isSameProtocol && isMap(document.get("protocol"))) document.delete("protocol");
  setField(document, "protocol.preset", preset);
  const workload = document.get("workload");
  if (!isSeq(workload)) return;
  const own = workload.items.filter(isMap).filter((item) => item.has("use"));
  if (isSameProtocol) for (const item of own) item.setIn(isMap(item.get("use")) ? ["use", "version"] : ["use"], preset);
  else workload.items = workload.items.filter((item) => !own.some((one) => one === item));
}

/** Keeps the faults of the controls valid: halves stay halves, and a node that is gone no longer crashes. */
export function setNodes(document: Document, nodes: number): void {
  const isHalves = halvesIn(document);
  setField(document, "cluster.nodes", `${nodes}`);
  for (const [index, { crash, partition }] of [...writtenFaults(document).entries()].reverse()) {
    if ((typeof crash === "number" && crash > nodes) || (isHalves(partition) && nodes < 2))
      removeFault(document, index);
    else if (isHalves(partition))
      document.setIn(["faults", index, "partition"], document.createNode(halvesOf(nodes), { flow: true }));
  }
}

export function halvesOf(nodes: number): (string | number)[][] {
  return [[nodes < 4 ? 1 : `1-${nodes >> 1}`], ["rest"]];
}

/** Returns a test for a partition into halves of the document's present size. */
function halvesIn(document: Document): (partition: unknown) => boolean {
  const halves = halvesOf(Number(document.getIn(writtenPath(document, "cluster.nodes")))).join(";");
  return (partition) => Array.isArray(partition) && partition.join(";") === halves;
}

export function writtenFaults(document: Document): WrittenFault[] {
  const faults = document.get("faults");
  return isSeq(faults) ? faults.toJSON().map(Object) : [];
}

export function addFault(document: Document, fault: WrittenFault): void {
  if (!isSeq(document.get("faults"))) document.set("faults", document.createNode([]));
  document.addIn(["faults"], document.createNode(fault, { flow: true }));
}

export function removeFault(document: Document, index: number): void {
  if (!isSeq(document.get("faults"))) return;
  document.deleteIn(["faults", index]);
  if (writtenFaults(document).length === 0) document.delete("faults");
}

/** The faults of a text in words. It need not be a valid scenario, so that a wrong fault can be removed. */
export function listedFaults(text: string): string[] {
  try {
    const document = parseDocument(text);
    return writtenFaults(document)
      .slice(0, 100)
      .map((fault) => formatWrittenFault(fault, halvesIn(document)));
  } catch {
    // The engine reports what is wrong with the text.
    return [];
  }
}

/** "crash 7 at 5 s", "partition in half at 5 s for 5 s". */
function formatWrittenFault(fault: WrittenFault, isHalves: (value: unknown) => boolean): string {
  const plain = (value: unknown) => (isHalves(value) ? "in half" : JSON.stringify(value).replaceAll('"', ""));
  return Object.entries(fault)
    .map(([key, value]) => `${key} ${plain(value)}`)
    .join(" ");
}
