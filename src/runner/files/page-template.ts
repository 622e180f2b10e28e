import { readFileSync } from "node:fs";
import { packageFolder } from "../../report/package-folder.ts";

let template: string | undefined;

/** The page that interactive reports are filled into; `npm run build` makes it of src/report/web. */
export function pageTemplate(): string {
  template ??= readFileSync(`${packageFolder}dist/web/report.html`, "utf8");
  return template;
}
