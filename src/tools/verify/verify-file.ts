import { execFile } from "node:child_process";
import { resolve } from "node:path";
import { Remarks } from "../../cli/remarks.ts";
import { assertDefined } from "../../kernel/assert.ts";
import { formatCount } from "../../kernel/units.ts";
import { UserError } from "../../kernel/user-error.ts";
import { countOf } from "../../kernel/words.ts";
import type { EventWindow, ReplayedWindow } from "../../measure/events/event-window.ts";
import { differenceNear, type Replay } from "../../report/compare/first-difference.ts";
import { packageFolder } from "../../report/package-folder.ts";
import { settingsOf } from "../../report/run/record.ts";
import { visibleText } from "../../report/safe-text.ts";
import { loadOneScenario } from "../../runner/files/load-scenarios.ts";
import { checkReportFile, writeReportFile } from "../../runner/files/report-file.ts";
import { warnIfTooLarge } from "../../runner/memory/memory-shortfall.ts";
import {
  codeOption,
  fileArguments,
  seedOptions,
  setOptions,
  shellCommand,
} from "../../runner/terminal/command-lines.ts";
import { exitCode } from "../../runner/terminal/exit-code.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { progressOfRuns } from "../../runner/terminal/progress-of-runs.ts";
import type { Simulator } from "../../runner/threads/simulator.ts";
import { isCockroach, isProgram, protocolModuleOf } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { mapApplication } from "../../scenario/workload/settings.ts";
import { type EventMarks, firstDifferentSpan } from "./event-marks.ts";
import { parseEvents, type RecordedEvents, readEvents, serializeEvents } from "./events-file.ts";
import type { EventsQuestion } from "./marked-run.ts";

export interface VerifyRequest {
  readonly file: string;
  readonly overrides: readonly string[];
  /** Null: the first of the scenario's. */
  readonly seed: number | null;
  /** Whether to run it with encoded messages, too. */
  readonly isEncoded: boolean;
  /** Other versions of Node.js, as paths of their programs. */
  readonly nodes: readonly string[];
  /** The file to record on this machine. */
  readonly record: string | null;
  /** The file recorded on another machine. */
  readonly against: string | null;
  /** Print these events instead. */
  readonly events: EventWindow | null;
  readonly json: boolean;
  readonly quiet: boolean;
}

/** One way to run the scenario. */
interface Variant {
  readonly name: string;
  readonly run: () => Promise<EventMarks>;
  readonly replay: Replay;
}

/**
 * Runs a scenario in several ways that must not matter, and compares what happened, event by event. Returns the exit
 * code.
 */
export async function verifyFile(request: VerifyRequest, simulator: Simulator, io: Io): Promise<number> {
  const { file, overrides, record, against, events } = request;
  const { scenario } = loadOneScenario(file, overrides, io);
  const seed = request.seed ?? scenario.seeds[0] ?? 1;
  new Remarks([scenario]).show(request, io);
  if (!request.quiet) warnIfTooLarge(scenario, io);
  if (events !== null) return printEvents({ scenario, seed, events, json: request.json }, simulator, io);

  const other = against === null ? null : readOther(against, { scenario, seed }, io);
  if (record !== null) checkReportFile(resolve(io.cwd, record), record);
  const progress = progressOfRuns(io, { runs: [scenario, scenario], jobs: 2, quiet: request.quiet });
  const here = (name: string, ways: Omit<EventsQuestion, "about">): Variant => ({
    name,
    async run() {
      const shown = progress.begin(scenario, { scenario, seed });
      const question: EventsQuestion = { about: "events", ...ways };
      try {
        return await simulator.ask({ scenario, seed, question }, shown.onProgress);
      } finally {
        shown.end();
      }
    },
    replay: (window) => simulator.replay({ scenario, seed, wire: ways.wire, ...window }),
  });
  const plain = here("nothing measured", { wire: "counted", isMeasured: false });
  if (record !== null || request.json) {
    const marks = await plain.run();
    progress.clear();
    const machine = `Node.js ${process.version}, ${process.platform} ${process.arch}`;
    const text = serializeEvents({ ...marks, scenario: scenario.name, settings: settingsOf(scenario), seed, machine });
    if (record === null) io.out(text);
    else writeReportFile(resolve(io.cwd, record), record, text);
    return exitCode.ok;
  }
  const options = [...seedOptions([seed]), "--quiet", ...setOptions(overrides), ...codeOption(io)];
  const args = ["verify", ...fileArguments([file]), ...options];
  const variants = [
    plain,
    here("everything measured", { wire: "counted", isMeasured: true }),
    ...(request.isEncoded && isCockroach(scenario.protocol)
      ? [here("messages encoded", { wire: "encoded", isMeasured: false })]
      : []),
    ...request.nodes.map((node) => under(node, args, io)),
  ];
  const results = await Promise.all(variants.map(async (variant) => ({ variant, marks: await variant.run() })));
  progress.clear();

  const reference = assertDefined(results[0]);
  // Another version may resolve the same file to other settings, so equal events count whatever the digest says.
  if (other !== null && other.settings !== settingsOf(scenario) && firstDifferentSpan(reference.marks, other) !== null)
    throw otherSettings(against, other);
  let isSame = true;
  io.out(
    `${scenario.name}, seed ${seed}: ${countOf(reference.marks.events, "event")}, ${reference.marks.fingerprint}\n`,
  );
  for (const { variant, marks } of results.slice(1)) {
    const span = firstDifferentSpan(reference.marks, marks);
    const found = span === null ? "the same" : await difference(reference.variant, variant, span);
    isSame &&= span === null;
    io.out(visibleText(`  ${variant.name}: ${found}\n`));
  }
  if (other !== null) {
    const span = firstDifferentSpan(reference.marks, other);
    isSame &&= span === null;
    const found = span === null ? "the same" : await differenceFrom(span, plain, args);
    io.out(visibleText(`  ${against} (${other.machine}): ${found}\n`));
  }
  const isSealed = await checkApplication(scenario, seed, simulator, io);
  return isSame && isSealed ? exitCode.ok : exitCode.violated;
}

/**
 * Whether a user's application, protocol or policy, if there is one, keeps to its host. Two runs may well agree
 * although it reads the real clock.
 */
async function checkApplication(scenario: Scenario, seed: number, simulator: Simulator, io: Io): Promise<boolean> {
  const isProtocol = protocolModuleOf(scenario) !== null;
  const { customPolicy } = scenario;
  const withPolicy = customPolicy
    ? { ...scenario, customPolicy: { ...customPolicy, isStrict: true as const } }
    : scenario;
  const strict = isProtocol
    ? { ...scenario, protocol: { ...scenario.protocol, isStrict: true as const } }
    : mapApplication(withPolicy, (item) => ({ ...item, isStrict: true }));
  const code = isProgram(scenario.protocol)
    ? "program"
    : isProtocol
      ? "protocol"
      : customPolicy
        ? "policy"
        : "application";
  if (strict === scenario) return true;
  const question: EventsQuestion = { about: "events", wire: "counted", isMeasured: false };
  try {
    await simulator.ask({ scenario: strict, seed, question }, () => {});
    const finding =
      code === "program" ? "sends the same bytes in two runs" : "reads no real clock and no unseeded random numbers";
    io.out(`  ${code}: ${finding}\n`);
    return true;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    io.out(visibleText(`  ${code}: ${error.message}\n`));
    return false;
  }
}

async function printEvents(
  { scenario, seed, events, json }: { scenario: Scenario; seed: number; events: EventWindow; json: boolean },
  simulator: Simulator,
  io: Io,
): Promise<number> {
  const { digests, lines, times, known } = await simulator.replay({ scenario, seed, wire: "counted", ...events });
  if (lines.length === 0) throw new UserError(`verify: the run has fewer than ${formatCount(events.from)} events`);
  io.out(
    json
      ? `${JSON.stringify({ digests: [...digests], lines, times, known } satisfies PrintedEvents)}\n`
      : visibleText(`${[...lines, ...(known === null ? [] : [`then ${known}`])].join("\n")}\n`),
  );
  return exitCode.ok;
}

function under(node: string, args: readonly string[], io: Io): Variant {
  return {
    name: `under ${node}`,
    run: async () => parseEvents(await runUnder(node, [...args, "--json"], io), `--node ${node}`),
    async replay({ from, to }) {
      const text = await runUnder(node, [...args, "--events", `${from}-${to}`, "--json"], io);
      const { digests, ...rest } = JSON.parse(text) as PrintedEvents;
      return { digests: Uint32Array.from(digests), ...rest };
    },
  };
}

/** What `--events --json` prints. */
type PrintedEvents = Omit<ReplayedWindow, "digests"> & { readonly digests: readonly number[] };

function readOther(against: string, { scenario, seed }: { scenario: Scenario; seed: number }, io: Io): RecordedEvents {
  const other = readEvents(resolve(io.cwd, against), against);
  if (other.settings !== settingsOf(scenario) && other.scenario !== scenario.name) throw otherSettings(against, other);
  if (other.seed !== seed) throw new UserError(`${against}: recorded with seed ${other.seed}, not ${seed}`);
  return other;
}

function otherSettings(against: string | null, { scenario }: RecordedEvents): UserError {
  return new UserError(`${against}: recorded from another scenario, or with other settings (${scenario})`);
}

/** Events that led up to the first one that differs. */
const linesBefore = 5;

async function difference(a: Variant, b: Variant, { from, to }: EventWindow): Promise<string> {
  const found = await differenceNear({ after: from - 1, by: to }, a.replay, b.replay, linesBefore);
  if (found === null) {
    return `different between events ${formatSpan({ from, to })}, but not when run again: it depends on more than the seed`;
  }
  const last = { from: found.event, to: found.event };
  const [knownToA, knownToB] = await Promise.all([a, b].map(async ({ replay }) => (await replay(last)).known));
  const indented = (known: string | null | undefined) => (known == null ? [] : [`           ${known}`]);
  return [
    `event ${formatCount(found.event)} is the first that differs`,
    ...found.common.map((line) => `    both   ${line}`),
    `    first  ${found.a}`,
    ...indented(knownToA),
    `    this   ${found.b}`,
    ...indented(knownToB),
  ].join("\n");
}

/** The other machine is not here: it has to print its own events. */
async function differenceFrom(span: EventWindow, { replay }: Variant, args: readonly string[]): Promise<string> {
  const { lines } = await replay({ from: Math.max(1, span.from - linesBefore), to: span.to });
  const shown = args.filter((arg) => arg !== "--quiet");
  const command = shellCommand(["npx", "gossipsim", ...shown, "--events", `${span.from}-${span.to}`]);
  return [
    `different from one of the events ${formatSpan(span)} on, which here are`,
    ...lines.map((line) => `    ${line}`),
    `  and there: ${command}`,
  ].join("\n");
}

function formatSpan({ from, to }: EventWindow): string {
  return `${formatCount(from)} to ${formatCount(to)}`;
}

/**
 * Runs gossipsim under another Node.js, and returns what it prints. Rejects with `UserError` when that is no Node.js,
 * or too old.
 */
function runUnder(node: string, args: readonly string[], { cwd, interrupted }: Pick<Io, "cwd" | "interrupted">) {
  return new Promise<string>((resolve, reject) => {
    const program = `${packageFolder}dist/bundle/gossipsim.js`;
    const options = { cwd, signal: interrupted, maxBuffer: maxOutput };
    execFile(node, [program, ...args], options, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      else if (interrupted.aborted) reject(error);
      else reject(new UserError(`--node ${node}: ${reasonOf(error, stderr)}`));
    });
  });
}

const maxOutput = 64 * 1024 * 1024;

function reasonOf(error: Error & { code?: string | number | null }, stderr: string): string {
  if (error.code === "ENOENT") return "no such program";
  if (error.code === "EACCES") return "not a program that may be run";
  const [line = ""] = stderr.trim().split("\n").slice(-1);
  return line === "" ? "it failed without a message" : line.replace(/^gossipsim: /, "");
}
