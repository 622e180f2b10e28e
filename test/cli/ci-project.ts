import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { folderWith, gossipsim, repository, tiny } from "./support.ts";

/** A repository that has gossipsim installed. `npm` and `gh` only note how they were called, in `node_modules/called`. */
export function project(scenario: string | null = null): string {
  const folder = folderWith({ "package.json": "{}", "package-lock.json": "{}" });
  const bin = join(folder, "node_modules/.bin");
  mkdirSync(bin, { recursive: true });
  symlinkSync(join(repository, "dist/bundle/gossipsim.js"), join(bin, "gossipsim"));
  for (const command of ["npm", "gh"]) {
    writeFileSync(join(bin, command), `#!/bin/sh\necho "${command} $*" >> node_modules/called\n`);
    chmodSync(join(bin, command), 0o755);
  }
  // The real npx takes longer to start than the check does.
  writeFileSync(join(bin, "npx"), '#!/bin/sh\nexec "$@"\n');
  chmodSync(join(bin, "npx"), 0o755);
  if (scenario === null) return folder;
  mkdirSync(join(folder, "scenarios"));
  writeFileSync(join(folder, "scenarios/tiny.yaml"), scenario);
  return folder;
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
