import { defineConfig } from "vitest/config";

/** Whole clusters of every release, for the mutants that the parts' own tests let live. */
export default defineConfig({
  test: {
    tags: [{ name: "slow" }],
    include: ["test/simulation/{every-release,callbacks}.test.ts", "test/node/app/{simulated,slow-links.long}.test.ts"],
    testTimeout: 600_000,
    isolate: false,
  },
});
