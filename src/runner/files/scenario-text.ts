import { relative, resolve } from "node:path";
import { resolvePath } from "../../scenario/file-path.ts";
import { writeScenario } from "../../scenario/write.ts";
import type { WrittenMapping } from "../../scenario/written.ts";

/** The text of a scenario for a file in `folder`, from where its paths lead to the same files. */
export function scenarioTextIn(folder: string, tree: WrittenMapping, comment: readonly string[], cwd: string): string {
  return writeScenario(tree, {
    comment,
    pathOf: (path, file) => relative(resolve(cwd, folder), resolve(cwd, resolvePath(file, path))).replaceAll("\\", "/"),
  });
}
