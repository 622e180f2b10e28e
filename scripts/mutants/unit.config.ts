import { defineConfig } from "vitest/config";

/** Vitest's types know `tagsFilter` only as an option of the command line, which Stryker does not use. */
const fast = { tags: [{ name: "slow" }], tagsFilter: ["!slow"] };

/** The fast tests of the parts alone, which find most mutants within moments. */
export default defineConfig({
  test: {
    ...fast,
    include: [
      "test/{gossip,kernel,network,measure,node/app,report/gate,report/scorecard,runner/programs}/**/*.test.ts",
      "test/report/{baseline,brief,duties,reporters,threshold,verdicts}.test.ts",
    ],
    // These two take seconds, but nothing else tests the same.
    exclude: ["test/**/!(distributions|endless-loop).long.test.ts"],
    testTimeout: 600_000,
    isolate: false,
  },
});
