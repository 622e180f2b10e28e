import { UserError } from "../../kernel/user-error.ts";
import type { Command } from "../command.ts";
import { chartOptions, readCharts } from "../report-options.ts";
import { setOption } from "../scenario-arguments.ts";

/** `view`: redraws a stored result. */
export const view: Command = {
  usage: "view [report]",
  summary: "Redraw the page and the charts of a stored result, without simulating",
  positional: { name: "report", describe: "The folder of a run, a comparison or a sweep, or a report.json" },
  options: {
    charts: { type: "string", describe: 'Take the "charts" settings from this scenario or YAML file' },
    set: { ...setOption, describe: "Override a chart setting, as in charts.width=480; may be repeated" },
    format: chartOptions.format,
    open: { type: "boolean", describe: "Open it in the browser" },
    quiet: { type: "boolean", alias: "q", describe: "Print nothing but errors" },
  },
  examples: [
    ["run small-cluster", "write a report"],
    ["view reports/small-cluster --open", "regenerate its page and open it"],
    ["view reports/small-cluster --set charts.figures=tail --format pdf", "draw another figure"],
  ],
  prepare: (given) => {
    const report = given.text("report");
    if (report === undefined) throw new UserError("view: expected the folder of a report");
    const [settingsFile, overrides] = [given.text("charts") ?? null, given.list("set")];
    const redraws = settingsFile !== null || overrides.length > 0 || given.text("format") !== undefined;
    const request = {
      report,
      settingsFile,
      overrides,
      charts: redraws ? readCharts(given) : [],
      open: given.flag("open"),
      quiet: given.flag("quiet"),
    };
    return async (io) => (await import("./view-report.ts")).viewReport(request, io);
  },
};
