import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { UserError } from "../../kernel/user-error.ts";
import { readTextFile, sizeLimit } from "../../node/files/read-file.ts";
import { renderPage } from "../../report/html/page.ts";
import { runPage } from "../../report/html/run-page.ts";
import { pageTemplate } from "../../runner/files/page-template.ts";
import { presentStored, readReport } from "../../runner/files/read-report.ts";
import { writeReportFile } from "../../runner/files/report-file.ts";
import { readPicture } from "../../runner/files/report-parts.ts";
import type { Io } from "../../runner/io.ts";
import { openFile } from "./open-file.ts";
import { readRecording } from "./read-recording.ts";

/** The options of `view`. */
export interface ViewRequest {
  /** A report's folder or its report.json, as the user named it. */
  readonly report: string;
  readonly open: boolean;
  readonly quiet: boolean;
}

/** Writes report.html for an existing report. Returns the exit code. */
export async function viewReport({ report: shown, open, quiet }: ViewRequest, io: Io): Promise<number> {
  const isFile = /\.json$/i.test(shown);
  const path = resolve(io.cwd, isFile ? shown : join(shown, "report.json"));
  for (const [name, kind] of otherReports)
    if (!existsSync(path) && existsSync(join(dirname(path), name)))
      throw new UserError(`${shown}: a ${kind}; its command in summary.md writes the page again`);
  const report = readReport(path, shown);
  const folder = dirname(path);
  const { pictures, command } = summaryParts(folder);
  const page = join(folder, "report.html");
  const shownPage = join(isFile ? dirname(shown) : shown, "report.html");
  const options = { recording: readRecording(path, shown), pictures, command };
  const content = await presentStored([shown], () => runPage(report, options));
  writeReportFile(page, shownPage, renderPage(pageTemplate(), content));
  if (!quiet) io.out(`${shownPage}\n`);
  if (open) await openFile(page, io);
  return 0;
}

const otherReports = [
  ["comparison.json", "comparison"],
  ["sweep.json", "sweep"],
] as const;

/** The command that repeats the run, which is in summary.md but not in report.json. */
function summaryParts(folder: string) {
  let summary = "";
  try {
    summary = readTextFile(join(folder, "summary.md"), sizeLimit.report);
  } catch {
    // The page then has no command.
  }
  const pictures = [...summary.matchAll(/^!\[(.*)\]\((.*)\)$/gm)].flatMap(([, title = "", name = ""]) => {
    const png = readPicture(folder, name);
    return png === null ? [] : [{ title, png }];
  });
  return { pictures, command: /## Reproduce\n\n```sh\n(.*)\n```/.exec(summary)?.[1] ?? null };
}
