import { UserError } from "../../kernel/user-error.ts";
import type { Command } from "../command.ts";

/** `view`: makes the interactive page of a report anew. */
export const view: Command = {
  usage: "view [report]",
  summary: "Regenerate the interactive page (report.html) of an existing report",
  positional: { name: "report", describe: "The folder of a report, or its report.json" },
  options: {
    open: { type: "boolean", describe: "Open it in the browser" },
    quiet: { type: "boolean", alias: "q", describe: "Print nothing but errors" },
  },
  examples: [
    ["run quickstart", "write a report"],
    ["view reports/quickstart --open", "regenerate its page and open it"],
  ],
  prepare: (given) => {
    const report = given.text("report");
    if (report === undefined) throw new UserError("view: expected the folder of a report");
    const request = { report, open: given.flag("open"), quiet: given.flag("quiet") };
    return async (io) => (await import("./view-report.ts")).viewReport(request, io);
  },
};
