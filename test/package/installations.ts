import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { repository } from "../cli/support.ts";
import { isRelease } from "../tier.ts";
import { commandIn, filesUnder, run } from "./support.ts";

// Installing from git installs all of gossipsim's tools, and pnpm has to be fetched, so those two run only before a release.

const pnpm = ["npx", "--yes", "pnpm@12.31.0"];
const npm = ["npm", "install", "--prefer-offline", "--no-audit", "--no-fund"];

const program = `
  import { defineScenario, metricOf, type Run, simulate } from "gossipsim";
  const run: Run = simulate(
    defineScenario({
      name: "two", duration: "1 s", cluster: { nodes: 2 }, network: { sites: { latency: "1 ms" } },
      workload: [{ use: { version: "cockroach-2.1", storesPerNode: 2 } }], sweep: { "cluster.nodes": [2, 3], metrics: ["bytes.total"] },
    }),
  );
  if (metricOf(run, "bytes.total") !== run.metrics["bytes.total"]) throw new Error("the two differ");
  // @ts-expect-error: the types are there, and none of them is any
  export const nodes: string = run.measurements.nodes;
  // @ts-expect-error: nor are those that zod derives
  export const wrong = () => defineScenario({ name: "a", duration: 1, cluster: { nodes: 2 }, network: { sites: { latency: "1 ms" } } });
`;

async function succeeds(cwd: string, [command, ...args]: readonly string[]): Promise<void> {
  const { code, out, err } = await run(cwd, command!, args);
  expect(code, `${command} ${args.join(" ")}\n${out}${err}`).toBe(0);
}

/** Commits the copy of the repository that `pack` has left in `folder`. */
async function gitUrlOf(folder: string): Promise<string> {
  const copy = join(folder, "repository");
  const git = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com"];
  for (const args of [["init"], ["add", "."], ["commit", "--message", "all"]]) await succeeds(copy, [...git, ...args]);
  return `git+${pathToFileURL(copy)}`;
}

export function describeInstallations(folder: string, tarball: () => string): void {
  const ways = [
    ["from the tarball", () => [...npm, tarball()]],
    ["from a git URL", async () => [...npm, await gitUrlOf(folder)]],
    ["with pnpm", () => [...pnpm, "add", tarball()]],
  ] as const;

  test.each(isRelease ? ways : ways.slice(0, 1))(
    "an installation %s runs init, draws charts, finds a built-in scenario, and has types",
    async (name, install) => {
      const project = join(folder, name.replaceAll(" ", "-"));
      mkdirSync(project);
      writeFileSync(join(project, "package.json"), '{ "type": "module" }');
      await succeeds(project, await install());

      const gossipsim = isRelease ? ["npx", "--no-install", "gossipsim"] : [commandIn(project)];
      await succeeds(project, [...gossipsim, "init"]);
      await succeeds(project, [...gossipsim, "run", "scenario.yaml", "--seed", "1", "--set", "name=own"]);
      await succeeds(project, [...gossipsim, "run", "quickstart", "--seed", "1"]);
      expect(filesUnder(join(project, "reports"))).toEqual(
        expect.arrayContaining(["own/bandwidth.png", "quickstart/report.html"]),
      );
      expect(readFileSync(join(project, "reports/own/bandwidth.png")).toString("latin1", 1, 4)).toBe("PNG");
      const jobs = ["compare scenario.yaml --seed 1 --vary cluster.overlay=ring,star", "check --update", "check"];
      for (const job of isRelease ? jobs : []) await succeeds(project, [...gossipsim, ...job.split(" ")]);

      const compilerOptions = { strict: true, skipLibCheck: false, module: "nodenext", target: "es2025", types: [] };
      writeFileSync(join(project, "program.ts"), program);
      writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, files: ["program.ts"] }));
      await succeeds(project, ["node", join(repository, "node_modules/typescript/bin/tsc"), "-p", "."]);
      await succeeds(project, ["node", "program.js"]);
    },
  );
}
