import { isRecord } from "../../kernel/json.ts";
import { visibleLine } from "../../report/safe-text.ts";
import { inWords, listedFaults, writtenItems } from "./edits.ts";
import type { PlayedRun } from "./messages.ts";

/** Names each run by what sets its text apart, and by its faults. `titles` has the controls' words by field. */
export function columnTitles(runs: readonly PlayedRun[], titles: ReadonlyMap<string, string>): string[] {
  const leaves = (value: unknown, path: string): [string, string][] =>
    isRecord(value) && !titles.has(path)
      ? Object.entries(value).flatMap(([key, inner]) => leaves(inner, path === "" ? key : `${path}.${key}`))
      : [[path, inWords(value)]];
  const written = runs.map(({ outline }) => new Map(leaves(outline.written, "")));
  const paths = [...new Set(written.flatMap((one) => [...one.keys()]))].filter((it) => !/^(faults|workload)$/.test(it));
  const phrases = runs.map(({ text, outline }, at) => [
    ...paths.flatMap((path) => {
      const value = written[at]?.get(path) ?? outline.values[path];
      return value === undefined ? [] : `${titles.get(path) ?? path} ${value}`.trim();
    }),
    ...writtenItems(text, "workload").flatMap(({ key = "workload", ...fields }) =>
      Object.entries(fields).map((field) => [key, ...field].map(inWords).join(" ")),
    ),
  ]);
  const differences = phrases.map((own) => own.filter((phrase) => !phrases.every((other) => other.includes(phrase))));
  const faults = runs.map(({ text }) => listedFaults(text));
  const names = runs.map(({ outline: { values } }, at) => {
    const lacking = differences.flat().length > 0 && `without ${listed([...new Set(differences.flat())])}`;
    const parts = [listed(differences[at]) || lacking, listed(faults[at]) || (faults.flat().length > 0 && "no faults")];
    return parts.filter(Boolean).join(", ") || `${values["protocol.preset"]}, ${values["cluster.overlay"]}`;
  });
  return names.map((name, at) => (names.indexOf(name) === names.lastIndexOf(name) ? name : `${name} (${at + 1})`));
}

function listed(parts: readonly string[] = []): string {
  const few = parts.length > 6 ? [...parts.slice(0, 5), `${parts.length - 5} more`] : parts;
  return few.map((part) => visibleLine(part, 60)).join(", ");
}
