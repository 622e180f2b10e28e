import { defineConfig } from "vitest/config";

/** Vitest's types know `tagsFilter` only as an option of the command line, which Stryker does not use. */
const fast = { tags: [{ name: "slow" }], tagsFilter: ["!slow"] };

/** The fast tests of the parts alone, which find most mutants within moments. */
export default defineConfig({
  test: {
    ...fast,
    include: ["test/!(compat|package)/**/*.test.ts"],
    // These two take seconds, but nothing else tests the same.
    exclude: ["test/**/!(distributions|endless-loop).long.test.ts"],
    testTimeout: 600_000,
    isolate: false,
  },
});
