import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { sumBy } from "../../src/kernel/sum.ts";
import { repository } from "../cli/support.ts";
import { filesUnder, install, run } from "./support.ts";

const service = `
  import { Gossip, type GossipPolicy, type Member } from "gossipsim-gossip";
  const first = await Gossip.start();
  const second = await Gossip.start({ join: [first.address] });
  second.addInfo("config:text", "long ".repeat(1000), { ttl: "1 h" });
  await new Promise((resolve) => first.subscribe("config:", resolve));
  await second.ready();
  const members: Member[] = second.members();
  console.log(String(first.getInfo("config:text")).length, members.length);
  await Promise.all([first.stop(), second.stop()]);
  // @ts-expect-error: the types are there, and none of them is any
  export const wrong = () => Gossip.start({ join: 7946 });
  // @ts-expect-error: nor are those from the core
  export const policy: GossipPolicy = 1;
`;

/** Tests the second tarball, from the build that `pack` has left in `folder`. */
export function describeLibraryAlone(folder: string): void {
  const [copy, project] = [join(folder, "repository"), join(folder, "service")];
  const modules = join(project, "node_modules");

  describe("the library alone", () => {
    beforeAll(async () => {
      const { code, out, err } = await run(copy, "node", ["scripts/pack-library.mjs"]);
      expect(code, err).toBe(0);
      await install(project, { type: "module" }, [join(copy, out.trim())]);
    });

    test("takes at most 3 MiB with its dependencies, has no install script, and can compress", async () => {
      expect(sumBy(filesUnder(modules), (file) => statSync(join(modules, file)).size)).toBeLessThan(3 * 2 ** 20);
      expect(readFileSync(join(project, "package-lock.json"), "utf8")).not.toContain("hasInstallScript");
      expect(await run(project, "node", ["--eval", 'require("snappy")'])).toMatchObject({ code: 0 });
    });

    test("compiles strictly in a TypeScript service, which runs real nodes", async () => {
      const compilerOptions = { strict: true, skipLibCheck: false, module: "nodenext", target: "es2025", types: [] };
      writeFileSync(join(project, "service.ts"), service);
      writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, files: ["service.ts"] }));
      const compiler = join(repository, "node_modules/typescript/bin/tsc");
      expect(await run(project, "node", [compiler, "-p", "."])).toMatchObject({ code: 0, out: "" });
      expect(await run(project, "node", ["service.js"])).toMatchObject({ code: 0, out: "5000 2\n" });
    });
  });
}
