import { UserError } from "../kernel/user-error.ts";
import type { Arguments, Command } from "./command.ts";

/** The options of every command that writes a page. */
export const pageOptions: Command["options"] = {
  "no-html": { type: "boolean", describe: "Do not write the interactive report (report.html)" },
  open: { type: "boolean", describe: "Open the interactive report in the browser" },
};

export interface PageChoice {
  /** Whether to write the interactive report. */
  readonly html: boolean;
  /** Whether to open it once it is written. */
  readonly open: boolean;
}

/** `obstacle` says why the other arguments leave no page to open, if they do. Throws `UserError`. */
export function readPageChoice(given: Arguments, command: string, obstacle: string | false): PageChoice {
  const [html, open] = [!given.flag("no-html"), given.flag("open")];
  if (open && !html) throw new UserError(`${command}: --open shows the page that --no-html leaves out`);
  if (open && obstacle) throw new UserError(`${command}: --open needs a report to show; ${obstacle}`);
  return { html, open };
}
