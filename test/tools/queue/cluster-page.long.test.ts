import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { installIn } from "../../cli/ci-project.ts";
import { folderWith, repository, tiny } from "../../cli/support.ts";
import { isRelease } from "../../tier.ts";
import { isWanted, Server } from "./support.ts";

const page = readFileSync(join(repository, "docs/sweeps.md"), "utf8");

/** The blocks of a language under a heading, in their order. */
function blocks(heading: string, language: string): string[] {
  const section = page.split(/^#{2,3} /m).find((section) => section.startsWith(`${heading}\n`))!;
  return [...section.matchAll(new RegExp(`^\`\`\`${language}(?: \\S+)?\n([\\s\\S]*?)^\`\`\`$`, "gm"))].map(
    ([, code]) => code!,
  );
}

function file(name: string): string {
  return readFileSync(join(repository, "templates/sweep", name), "utf8");
}

/** The commands that the head of a template says to type. */
function commandsOf(name: string): string {
  return [...file(name).matchAll(/^# {3}(.*)$/gm)].map(([, command]) => command).join("\n");
}

const study = `${tiny.replace("name: tiny", "name: study")}seeds: 3\nsweep: { cluster.nodes: [2, 3, 4] }\n`;

/** A repository with gossipsim and a study in it. */
function project(commands: Readonly<Record<string, string>> = {}): string {
  const folder = folderWith({ "study.yaml": study });
  installIn(folder, { npm: "true", ...commands });
  return folder;
}

async function bash(folder: string, script: string, env: Readonly<Record<string, string>> = {}, name = "bash") {
  const path = `${join(folder, "node_modules/.bin")}:${process.env.PATH}`;
  const child = spawn(name, ["-c", `set -e; ${script}`], { cwd: folder, env: { PATH: path, HOME: folder, ...env } });
  let err = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    err += text;
  });
  child.stdout.resume();
  const [code] = (await once(child, "close")) as [number];
  return { code, err };
}

/** The templates differ only in how they start the same commands, so a release tries all of them and CI one of each kind. */
const beforeRelease = test.runIf(isRelease);

/** What one machine makes of the study. */
let whole: string;

beforeAll(async () => {
  const folder = project();
  expect(await bash(folder, "npx gossipsim sweep study.yaml --no-charts")).toMatchObject({ code: 0 });
  whole = csv(folder);
});

function csv(folder: string): string {
  return readFileSync(join(folder, "reports/study-sweep/sweep.csv"), "utf8");
}

async function runParts(
  folder: string,
  script: string,
  environments: readonly Readonly<Record<string, string>>[],
  name?: string,
) {
  for (const env of environments) expect(await bash(folder, script, env, name)).toMatchObject({ code: 0 });
  const journals = readdirSync(join(folder, "reports")).filter((file) => file.endsWith(".journal"));
  expect(journals).toHaveLength(environments.length);
}

function numbered(count: number, env: (number: number) => Readonly<Record<string, string>>) {
  return Array.from({ length: count }, (_, index) => env(index + 1));
}

describe("parts of a sweep", () => {
  test("on two machines", async () => {
    const folder = project();
    const [parts, merge] = blocks("Shards", "sh");
    const [one, two] = parts!.trim().split("\n");
    expect(await bash(folder, one!)).toMatchObject({ code: 0 });
    expect(await bash(folder, merge!)).toMatchObject({
      code: 2,
      err: expect.stringContaining("4 of 9 runs missing from the journals"),
    });
    expect(await bash(folder, two!)).toMatchObject({ code: 0 });
    expect(await bash(folder, merge!)).toMatchObject({ code: 0 });
    expect(csv(folder)).toBe(whole);
  });

  beforeRelease("in Slurm", async () => {
    // Starts the tasks of the array one after the other.
    const sbatch = `
      test "$1" = --wait
      [[ $(cat "$2") =~ array=1-([0-9]+) ]]
      for SLURM_ARRAY_TASK_ID in $(seq "\${BASH_REMATCH[1]}"); do
        export SLURM_ARRAY_TASK_ID SLURM_ARRAY_TASK_COUNT="\${BASH_REMATCH[1]}" SLURM_CPUS_PER_TASK=1
        bash "$2"
      done`;
    const folder = project({ sbatch });
    writeFileSync(join(folder, "shards.sbatch"), file("shards.sbatch"));
    expect(await bash(folder, commandsOf("shards.sbatch"))).toMatchObject({ code: 0 });
    expect(readdirSync(join(folder, "reports")).filter((name) => name.endsWith(".journal"))).toHaveLength(4);
    expect(csv(folder)).toBe(whole);
  });

  beforeRelease("in Kubernetes", async () => {
    const folder = project({ kubectl: 'echo "$*" >> called' });
    const container = (name: string) => parse(file(name)).spec.template.spec.containers[0]!;
    const { completions } = parse(file("kubernetes-shards.yml")).spec;
    const [shell, , script] = container("kubernetes-shards.yml").command;
    await runParts(
      folder,
      script!,
      numbered(completions!, (number) => ({ JOB_COMPLETION_INDEX: String(number - 1) })),
      shell,
    );
    expect(await bash(folder, container("kubernetes-merge.yml").command[2]!)).toMatchObject({ code: 0 });
    expect(csv(folder)).toBe(whole);
    expect(await bash(folder, commandsOf("kubernetes-shards.yml"))).toMatchObject({ code: 0 });
    expect(readFileSync(join(folder, "called"), "utf8")).toMatch(
      /^apply -f kubernetes-shards\.yml\nwait .* job\/sweep-parts\napply -f kubernetes-merge\.yml\n$/,
    );
  });

  test("in GitHub Actions", async () => {
    const folder = project();
    const { part, report } = parse(file("github.yml")).jobs;
    const { part: parts } = part.strategy!.matrix;
    for (const number of parts) {
      for (const { run } of part.steps.filter(({ run }) => run !== undefined)) {
        const script = run!
          .replace(/\$\{\{ matrix\.part \}\}/, String(number))
          .replace(/\$\{\{ strategy\.job-total \}\}/, String(parts.length));
        expect(await bash(folder, script)).toMatchObject({ code: 0 });
      }
    }
    // What was uploaded by the parts stands where it stood; the paths say so.
    const uploaded = part.steps.find(({ uses }) => uses?.includes("upload"))!.with!.path;
    const downloaded = report.steps.find(({ uses }) => uses?.includes("download"))!.with!.path;
    expect(uploaded).toBe(`${downloaded}/*.journal`);
    for (const { run } of report.steps)
      if (run !== undefined) expect(await bash(folder, run)).toMatchObject({ code: 0 });
    expect(csv(folder)).toBe(whole);
  });

  beforeRelease("in GitLab CI", async () => {
    const folder = project();
    const { part, report } = parse(file("gitlab.yml")) as Record<string, { parallel: number; script: string[] }>;
    const environment = (number: number) => ({ CI_NODE_INDEX: String(number), CI_NODE_TOTAL: String(part!.parallel) });
    await runParts(folder, part!.script.join("\n"), numbered(part!.parallel, environment));
    expect(await bash(folder, report!.script.join("\n"))).toMatchObject({ code: 0 });
    expect(csv(folder)).toBe(whole);
  });
});

describe.skipIf(!isWanted)("a queue", () => {
  const workers: [string, () => string][] = [
    ["by hand", () => blocks("A queue", "sh")[0]!],
    ["in Docker Compose", () => parse(file("compose.yml")).services.worker.command],
    ["in Kubernetes", () => parse(file("kubernetes-workers.yml")).spec.template.spec.containers[0]!.command.join(" ")],
    ["in Slurm", () => file("workers.sbatch")],
  ];
  test.each(workers.slice(0, isRelease ? undefined : 1))("with workers %s", async (_, worker) => {
    // As the Compose file starts it.
    const password = "a-password";
    const { command } = parse(file("compose.yml")).services.queue;
    const [, ...options] = command.replace(/\$\{QUEUE_PASSWORD\}/, password).split(" ");
    const server = await Server.start(options);
    const url = server.url.replace("redis://", `redis://:${password}@`);
    const folder = project();
    const env = { GOSSIPSIM_QUEUE: url, QUEUE_HOST: "127.0.0.1", QUEUE_PASSWORD: password, SLURM_CPUS_PER_TASK: "1" };
    const onPort = (script: string) => script.replace(":6379", `:${server.port}`);
    // Ends when there is nothing to do for a while, unlike a real one.
    const script = onPort(worker()).trim();
    const working = bash(folder, `${script.replace(/ --idle \S+$/, "")} --idle 5s`, env);
    expect(await bash(folder, onPort(blocks("A queue", "sh")[1]!), env)).toMatchObject({ code: 0 });
    expect(csv(folder)).toBe(whole);
    const { code, err } = await working;
    expect({ code, err }).toMatchObject({ code: 0, err: expect.stringContaining("\n9 runs done in ") });
    expect(err).not.toContain(password);
  });
});
