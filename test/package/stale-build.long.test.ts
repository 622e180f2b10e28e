import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { repository, tiny } from "../cli/support.ts";
import { run } from "./support.ts";

const checkout = mkdtempSync(join(tmpdir(), "gossipsim-checkout-"));
afterAll(() => rmSync(checkout, { recursive: true, force: true }));

test("a checkout rebuilds when its sources differ from the bundle, and refuses when they do not build", async () => {
  const parts = ["src", "scripts", "dist/bundle", "dist/web", "package.json", "package-lock.json", "tsconfig.json"];
  for (const part of parts)
    cpSync(join(repository, part), join(checkout, part), {
      recursive: true,
      filter: (path) => !path.endsWith("node_modules"),
    });
  symlinkSync(join(repository, "node_modules"), join(checkout, "node_modules"), "junction");
  writeFileSync(join(checkout, "tiny.yaml"), tiny);
  const check = (...args: string[]) =>
    run(checkout, "node", [
      "dist/bundle/gossipsim.js",
      "check",
      "tiny.yaml",
      "--no-html",
      "--quiet",
      "-j",
      "1",
      ...args,
    ]);

  // All times have changed, and no content.
  expect(await check("--update")).toEqual({ code: 0, out: "", err: "" });

  const source = join(checkout, "src/kernel/random.ts");
  writeFileSync(source, readFileSync(source, "utf8").replace("2_091_639", "2_091_637"));
  const parallel = await Promise.all([check(), check()]);
  expect(parallel.map(({ code }) => code)).toEqual([1, 1]);
  expect(new Set(parallel.map(({ err }) => err).filter(Boolean))).toEqual(
    new Set(["gossipsim: the sources have changed; rebuilding\n"]),
  );
  expect(await check()).toEqual({ code: 1, out: "", err: "" });

  appendFileSync(source, "}");
  expect(await check()).toEqual({ code: 3, out: "", err: expect.stringMatching(/random\.ts[\s\S]*nothing was run/) });
});
