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
