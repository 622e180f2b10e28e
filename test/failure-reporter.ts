import { appendFileSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";
import type { Reporter } from "vitest/node";

/** Appends a line for each failure to the file that `.ci/steps.sh` prints last, since a long log is read from its end. */
export function failureReporter(path: string): Reporter {
  const note = (place: string, errors: readonly { readonly message?: string }[] = []) => {
    for (const { message = "" } of errors)
      appendFileSync(path, `${place}: ${stripVTControlCharacters(message).replace(/\s+/g, " ").slice(0, 300)}\n`);
  };
  return {
    onTestRunEnd(modules, unhandled) {
      for (const file of modules) {
        for (const suite of [file, ...file.children.allSuites()]) note(file.relativeModuleId, suite.errors());
        for (const test of file.children.allTests("failed"))
          note(`${file.relativeModuleId} > ${test.fullName}`, test.result().errors);
      }
      for (const error of unhandled) note(`unhandled error in ${error.VITEST_TEST_PATH ?? "a worker"}`, [error]);
    },
  };
}
