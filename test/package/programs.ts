import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { isRelease } from "../tier.ts";
import { namedBlocks, run } from "./support.ts";

/** Tests `Simulation` and the gossipsub example in `project`, where the package is installed. */
export function describePrograms(project: string): void {
  describe("tests and programs", () => {
    test("the manual's test passes", async () => {
      writeFileSync(join(project, "crash.test.mjs"), namedBlocks("docs/api.md").get("crash.test.mjs")!);
      expect(await run(project, "node", ["crash.test.mjs"])).toMatchObject({ code: 0, err: "" });
    });

    test("the manual's assertion passes once its baseline is recorded", async () => {
      const folder = join(project, "budget");
      cpSync(join(project, "tiny.yaml"), join(folder, "scenario.yaml"));
      writeFileSync(join(folder, "budget.test.mjs"), namedBlocks("docs/api.md").get("budget.test.mjs")!);
      const codeWith = async (env = {}) => (await run(folder, "node", ["budget.test.mjs"], env)).code;
      expect([await codeWith(), await codeWith({ GOSSIPSIM_UPDATE: "1" }), await codeWith()]).toEqual([1, 0, 0]);
    });

    test("a built-in scenario finds the gossipsub module, which still needs permission", async () => {
      const args = "gossipsim run gossipsub-mesh --set cluster.nodes=8 --seeds 1 --no-charts --no-html".split(" ");
      expect(await run(project, "npx", args)).toMatchObject({ code: 2, err: expect.stringContaining("--allow-code") });
      expect(await run(project, "npx", [...args, "--allow-code"])).toMatchObject({ code: 0 });
    });

    test.runIf(isRelease)("the gate catches a larger D in js-libp2p's gossipsub", async () => {
      const example = join(project, "gossipsub");
      cpSync(join(project, "node_modules/gossipsim/examples/gossipsub"), example, { recursive: true });
      const npm = (...args: string[]) => run(example, "npm", args);
      expect(await npm("ci", "--ignore-scripts", "--prefer-offline", "--no-audit")).toMatchObject({ code: 0 });
      const file = join(example, "gossipsub.yaml");
      writeFileSync(file, readFileSync(file, "utf8").replace("duration: 15 s", "duration: 9 s"));
      expect(await npm("run", "record")).toMatchObject({ code: 0 });
      const larger = await npm("test", "--", "--set", "protocol.options.D=6");
      expect(larger).toMatchObject({ code: 1, out: expect.stringMatching(/bytes.*\+\d+/) });
    });
  });
}
