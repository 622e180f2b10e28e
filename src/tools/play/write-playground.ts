import { readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { deflateSync } from "node:zlib";
import { openFile } from "../../cli/commands/open-file.ts";
import { Remarks } from "../../cli/remarks.ts";
import { UserError } from "../../kernel/user-error.ts";
import { pageOnly } from "../../report/blocks/blocks.ts";
import { html } from "../../report/html/markup.ts";
import { packData, renderPage } from "../../report/html/page.ts";
import { packageFolder } from "../../report/package-folder.ts";
import { readSource } from "../../runner/files/load-scenario.ts";
import { writeOwnFile, writeReportFile } from "../../runner/files/report-file.ts";
import { isFolder } from "../../runner/files/scenario-files.ts";
import { exitCode } from "../../runner/terminal/exit-code.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { defaultScenarioFile } from "../../scenario/default-scenario.ts";
import { resolvePath } from "../../scenario/file-path.ts";
import type { ScenarioSource } from "../../scenario/layers.ts";
import { shapes } from "../../scenario/overlay/shapes.ts";
import { shippedProtocols } from "../../scenario/protocol/registry.ts";
import { writeScenario } from "../../scenario/write.ts";
import { editedFile, type PlaygroundData, type PlayScenario } from "./messages.ts";
import { readPlayable } from "./playable.ts";

interface Options {
  readonly file: string | undefined;
  readonly overrides: readonly string[];
  readonly out: string | undefined;
  readonly open: boolean;
}

/** Its times are not left to `auto`, so that pinned results cover the same window. */
const firstScenario = `version: 2
name: playground
duration: 60 s
warmup: 5 s
cluster:
  nodes: 50
  overlay: grid
network:
  sites: { latency: 5 ms }
workload:
  - { key: "update:{node}", size: 100 B, from: all, every: 10 s }
`;

/** Returns the exit code. */
export async function writePlayground({ file, overrides, out, open }: Options, io: Io): Promise<number> {
  const isNamed = out !== undefined && !out.endsWith("/") && !isFolder(resolve(io.cwd, out));
  const shown = isNamed ? out : join(out ?? "", "playground.html");
  if (!/\.html?$/i.test(shown))
    throw new UserError(`--out: expected a folder, or a name that ends with .html, found ${JSON.stringify(out)}`);
  const source = readSource(file ?? defaultScenarioFile, overrides, io);
  const data: PlaygroundData = {
    ...withItsFiles(file === undefined ? { ...source, text: firstScenario } : source, io),
    presets: Object.fromEntries(shippedProtocols.map(({ protocol, presets }) => [protocol.name, Object.keys(presets)])),
    shapes: [...shapes.keys()],
  };
  const built = (name: string) => readFileSync(`${packageFolder}dist/web/${name}`, "utf8");
  const page = renderPage(built("playground.html"), {
    title: "playground",
    kind: "play",
    body: pageOnly(() => html`<div id="playground"></div><noscript>The playground needs JavaScript.</noscript>`),
    data: () => [
      ["start", packData(data, {})],
      ["engine", deflateSync(built("engine.js"))],
    ],
  });
  const path = resolve(io.cwd, shown);
  if (isNamed) writeReportFile(path, shown, page);
  else writeOwnFile(path, shown, "page", page);
  io.out(`${shown}\n`);
  if (open) await openFile(path, io);
  return exitCode.ok;
}

/** A scenario with `extends` or `--set` becomes one text, so that the controls can edit all of it. */
function withItsFiles(source: ScenarioSource, io: Io): PlayScenario {
  const { tree, scenario } = readPlayable(source);
  new Remarks([scenario]).show({ quiet: false }, io);
  const folder = dirname(resolve(io.cwd, source.file));
  const pathOf = (path: string, file: string) =>
    relative(folder, resolve(io.cwd, resolvePath(file, path))).replaceAll("\\", "/");
  const isLayered = Boolean(source.overrides?.length) || /^extends\s*:/m.test(source.text);
  const text = isLayered ? writeScenario(tree, { comment: [], pathOf }) : source.text;
  const files = new Map<string, string>();
  const read = (path: string) => {
    const content = source.read(resolvePath(source.file, path));
    files.set(path, content);
    return content;
  };
  readPlayable({ file: editedFile, text, read });
  return { text, files: [...files] };
}
