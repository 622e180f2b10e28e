import { UserError } from "../kernel/user-error.ts";
import type { Arguments, Command } from "./command.ts";
import type { ChartFormat } from "./commands/draw-charts.ts";

/** The options that say which pictures a report gets. */
export const chartOptions = {
  "no-charts": { type: "boolean", describe: "Do not draw charts" },
  format: { type: "string", describe: 'Write charts as "png" (the default), or as "svg" or "pdf" beside the PNG' },
} as const satisfies Command["options"];

/** The options that choose a report's charts and tables. */
export const reportOptions = {
  ...chartOptions,
  format: {
    type: "string",
    describe: 'Also write charts as "svg" or "pdf", and tables as "parquet"; several as in pdf,parquet',
  },
} as const satisfies Command["options"];

export function readCharts(given: Arguments): ChartFormat {
  return chartsIn(given, readFormats(given, ["png", "svg", "pdf"]));
}

export function readReportFormats(given: Arguments): { readonly charts: ChartFormat; readonly parquet: boolean } {
  const formats = readFormats(given, ["png", "svg", "pdf", "parquet"]);
  return { charts: chartsIn(given, formats), parquet: formats.includes("parquet") };
}

function chartsIn(given: Arguments, formats: readonly string[]): ChartFormat {
  if (given.flag("no-charts")) return [];
  return ["png", ...formats.filter((format) => format === "svg" || format === "pdf")];
}

function readFormats(given: Arguments, known: readonly string[]): readonly string[] {
  const formats = (given.text("format") ?? "png").split(",");
  const unknown = formats.find((format) => !known.includes(format));
  if (unknown === undefined) return formats;
  const names = `${known.slice(0, -1).join(", ")} or ${known.at(-1)}`;
  throw new UserError(`--format: expected ${names}, found ${JSON.stringify(unknown)}`);
}

export const pageOptions: Command["options"] = {
  "no-html": { type: "boolean", describe: "Do not write the interactive report (report.html)" },
  open: { type: "boolean", describe: "Open the interactive report in the browser" },
};

export interface PageChoice {
  readonly html: boolean;
  readonly open: boolean;
}

/** `obstacle` says why the other arguments leave no page to open, if they do. Throws `UserError`. */
export function readPageChoice(given: Arguments, command: string, obstacle: string | false): PageChoice {
  const [html, open] = [!given.flag("no-html"), given.flag("open")];
  if (open && !html) throw new UserError(`${command}: --open shows the page that --no-html leaves out`);
  if (open && obstacle) throw new UserError(`${command}: --open needs a report to show; ${obstacle}`);
  return { html, open };
}
