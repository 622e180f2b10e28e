import { spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { folderWith, gossipsim, put, repository, tiny } from "./support.ts";

/** A repository that has gossipsim installed. `npm` and `gh` only note how they were called, in `node_modules/called`. */
export function project(scenario: string | null = null): string {
  const folder = folderWith({ "package.json": "{}", "package-lock.json": "{}" });
  const noting = (command: string) => `echo "${command} $*" >> node_modules/called`;
  installIn(folder, { npm: noting("npm"), gh: noting("gh") });
  if (scenario !== null) put(folder, { "scenarios/tiny.yaml": scenario });
  return folder;
}

/** Puts gossipsim, npx and these shell scripts into `node_modules/.bin`. */
export function installIn(folder: string, commands: Readonly<Record<string, string>>): void {
  const bin = join(folder, "node_modules/.bin");
  mkdirSync(bin, { recursive: true });
  symlinkSync(join(repository, "dist/bundle/gossipsim.js"), join(bin, "gossipsim"));
  // The real npx takes longer to start than the command does.
  for (const [name, script] of Object.entries({ npx: 'exec "$@"', ...commands }))
    writeFileSync(join(bin, name), `#!/bin/bash\n${script}\n`, { mode: 0o755 });
}

export function bash(folder: string, script: string, env: Readonly<Record<string, string>> = {}) {
  const path = `${join(folder, "node_modules/.bin")}:${process.env.PATH}`;
  const { status, stdout, stderr } = spawnSync("bash", ["-euo", "pipefail", "-c", script], {
    cwd: folder,
    env: {
      PATH: path,
      HOME: folder,
      XDG_CACHE_HOME: join(folder, "node_modules/.cache"),
      GIT_CONFIG_GLOBAL: "/dev/null",
      ...env,
    },
    encoding: "utf8",
  });
  return { code: status, out: stdout, err: stderr };
}

/** A project with a recorded baseline that its scenario no longer matches. */
export async function regressed(): Promise<string> {
  const folder = project(tiny);
  expect((await gossipsim(folder, ["check", "--update"])).code).toBe(0);
  writeFileSync(join(folder, "scenarios/tiny.yaml"), `${tiny}protocol: { batchDelay: 10 ms }\n`);
  return folder;
}
