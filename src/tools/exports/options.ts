import type { Arguments, Command } from "../../cli/command.ts";
import type { ExportRequest } from "../../cli/commands/run/run-scenarios.ts";
import { readTime } from "../../cli/option-values.ts";
import { setHint } from "../../cli/scenario-arguments.ts";
import { exactDuration } from "../../kernel/units.ts";
import { UserError } from "../../kernel/user-error.ts";
import type { AskedExports } from "./asked-exports.ts";
import { exportFormatOf, exportFormats, selectable } from "./formats/export-format.ts";

export const exportOptions: Command["options"] = {
  export: {
    type: "array",
    string: true,
    describe:
      "Also write the first run to this file: events (.jsonl, .parquet), packets (.pcapng), metrics by second (.om), a trace for ui.perfetto.dev (.perfetto-trace), or the overlay network (.graphml, .dot); may be repeated",
  },
  window: {
    type: "string",
    describe: "With --export: only this part of the run, such as 5s-10s; the overlay is exported as of its end",
  },
  nodes: { type: "string", describe: "With --export: only what happens at these nodes, such as 3,7" },
  keys: {
    type: "string",
    describe: 'With --export: only updates of matching keys and the messages that carry them, such as "store:*"',
  },
};

export function readExports(given: Arguments): ExportRequest {
  const files = given.list("export");
  for (const file of files) {
    if (exportFormatOf(file) !== undefined) continue;
    const known = exportFormats.map((format) => `.${format}`).join(", ");
    throw new UserError(`--export: expected a file that ends with one of ${known}, found ${JSON.stringify(file)}`);
  }
  for (const option of ["window", "nodes", "keys"]) {
    const value = given.text(option);
    if (files.length > 0 || value === undefined) continue;
    const hint = value.includes(",") ? null : setHint(option, value);
    throw new UserError(`--${option} goes with --export${hint === null ? "" : `; ${hint}`}`);
  }
  const nodes = readNodes(given.text("nodes"));
  const keys = (given.text("keys") ?? "").split(",").filter((key) => key !== "");
  checkSelectable(files, "nodes", nodes !== null);
  checkSelectable(files, "keys", keys.length > 0);
  const asked = { files, ...readWindow(given.text("window")), nodes, keys };
  return {
    options: exportArguments(asked),
    filesFor: async (scenarios, cwd) =>
      files.length === 0 ? [] : (await import("./asked-exports.ts")).exportFiles(asked, scenarios, cwd),
  };
}

/** An export changes what a run executes, so a failure may not happen without it. */
function exportArguments({ files, from, to, nodes, keys }: AskedExports): string[] {
  return [
    ...files.flatMap((file) => ["--export", file]),
    ...(to === null ? [] : ["--window", `${exactDuration(from)}-${exactDuration(to)}`.replaceAll(" ", "")]),
    ...(nodes === null ? [] : ["--nodes", nodes.join(",")]),
    ...(keys.length === 0 ? [] : ["--keys", keys.join(",")]),
  ];
}

function checkSelectable(files: readonly string[], what: keyof typeof selectable, isAsked: boolean): void {
  const formats: readonly string[] = selectable[what];
  const unfit = files.find((file) => !formats.includes(exportFormatOf(file) ?? ""));
  if (!isAsked || unfit === undefined) return;
  throw new UserError(`--${what} goes with ${formats.map((format) => `.${format}`).join(", ")}, found ${unfit}`);
}

function readNodes(text: string | undefined): readonly number[] | null {
  if (text === undefined) return null;
  return text.split(",").map((id) => {
    if (/^[1-9]\d{0,8}$/.test(id)) return Number(id);
    throw new UserError(`--nodes: expected ids of nodes such as 3,7, found ${JSON.stringify(text)}`);
  });
}

function readWindow(window: string | undefined): { readonly from: number; readonly to: number | null } {
  if (window === undefined) return { from: 0, to: null };
  const [from, to, more] = window.split("-").map((text) => readTime(text, "--window"));
  if (from === undefined || to === undefined || more !== undefined || from >= to) {
    throw new UserError(`--window: expected two times such as 5s-10s, found ${JSON.stringify(window)}`);
  }
  return { from, to };
}
