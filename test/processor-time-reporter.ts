import type { Reporter } from "vitest/node";

/** Lists the test files that took a second of processor time or more, the costliest last. */
export const processorTimeReporter: Reporter = {
  onTestRunEnd(modules) {
    const lines = modules
      .map((file) => ({ name: file.relativeModuleId, seconds: Number(Object(file.meta()).processorSeconds) }))
      .filter(({ seconds }) => seconds >= 1)
      .sort((a, b) => a.seconds - b.seconds)
      .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${name}`);
    if (lines.length > 0) console.log(["\nprocessor time, with child processes:", ...lines].join("\n"));
  },
};
