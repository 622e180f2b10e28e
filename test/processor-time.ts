// Runs before each test file. Elapsed time says little about a file's cost, since files wait and share the cores.

import { readFileSync } from "node:fs";
import { afterAll, TestRunner } from "vitest";

/** Linux reports these times in hundredths of a second, whatever the kernel's own tick. */
const ticksPerSecond = 100;

/** The user and system time of this process, and of the children that it has waited for. */
function processorSeconds(): number {
  const stat = readFileSync("/proc/self/stat", "utf8");
  const afterName = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return afterName.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / ticksPerSecond;
}

const { file } = TestRunner.getCurrentSuite();
const before = processorSeconds();
afterAll(() => Object.assign(file.meta, { processorSeconds: processorSeconds() - before }));
