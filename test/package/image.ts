import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { repository } from "../cli/support.ts";
import { isWanted, Server } from "../tools/queue/support.ts";
import { run } from "./support.ts";

const template = (name: string) => readFileSync(join(repository, "templates/sweep", name), "utf8");
const quick = { npm_config_prefer_offline: "true", npm_config_audit: "false", npm_config_fund: "false" };

async function succeeds(cwd: string, command: string, ...args: string[]) {
  const { code, out, err } = await run(cwd, command, args, quick);
  expect(code, out + err).toBe(0);
}

/** Replays the Dockerfile's steps in an empty folder, for a project that was set up as its comment says. */
async function buildImage(folder: string, tarball: string): Promise<string> {
  const [context, image] = [join(folder, "context"), join(folder, "image")];
  for (const path of [context, image]) mkdirSync(path);
  writeFileSync(join(context, "package.json"), "{}");
  copyFileSync(tarball, join(context, basename(tarball)));
  await succeeds(
    context,
    "npm",
    "install",
    "--package-lock-only",
    "--save-dev",
    `./${basename(tarball)}`,
    "bullmq",
    "ioredis",
  );
  for (const [, instruction, rest] of template("Dockerfile").matchAll(/^(COPY|RUN) (.*)$/gm)) {
    const words = rest.split(" ");
    if (instruction === "RUN") await succeeds(image, ...words);
    else await succeeds(context, "sh", "-c", `cp -R ${words.slice(0, -1).join(" ")} "$0"`, join(image, words.at(-1)));
    // npm's cache may hold the tarball here, but not in a fresh image.
    if (rest === "npm ci") expect(readFileSync(join(image, basename(tarball))).length).toBeGreaterThan(0);
  }
  return image;
}

export function describeImage(folder: string, tarball: () => string): void {
  test.runIf(isWanted)("the Dockerfile builds, and SIGTERM reaches the worker of each template", async () => {
    const [image, server] = [await buildImage(folder, tarball()), await Server.start()];
    const commands = [
      parse(template("compose.yml")).services.worker.command.split(" "),
      parse(template("kubernetes-workers.yml")).spec.template.spec.containers[0].command,
      ["bash", "-c", template("workers.sbatch")],
    ];
    for (const [command, ...args] of commands) {
      const env = { ...process.env, GOSSIPSIM_QUEUE: server.url, SLURM_CPUS_PER_TASK: "1" };
      const worker = spawn(command, args, { cwd: image, env, stdio: ["ignore", "ignore", "pipe"] });
      onTestFinished(() => void worker.kill("SIGKILL"));
      let err = "";
      worker.stderr.on("data", (text) => {
        err += text;
      });
      await once(worker.stderr, "data");
      worker.kill("SIGTERM");
      // A worker that outlived its parent would keep the pipe open.
      const [, signal] = await once(worker, "close");
      expect([signal, err]).toEqual([null, expect.stringContaining("0 runs done")]);
    }
  });
}
