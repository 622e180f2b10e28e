import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { aborted } from "node:util";
import type { Info } from "../../../gossip/info.ts";
import { nanosecondsSince1970 } from "../../../gossip/stamp.ts";
import type { Duration } from "../../../kernel/time.ts";
import { exactDuration, formatDuration } from "../../../kernel/units.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { countOf } from "../../../kernel/words.ts";
import { quantile } from "../../../measure/stats/statistics.ts";
import { preciseTime } from "../../../node/grpc/environment.ts";
import { readClientIdentity } from "../../../node/process/certificates.ts";
import { checkOwnFile } from "../../../runner/files/own-files.ts";
import { writeReportFile } from "../../../runner/files/report-file.ts";
import { shellCommand } from "../../../runner/terminal/command-lines.ts";
import { exitCode } from "../../../runner/terminal/exit-code.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import { scenarioName } from "../../../scenario/scenario-name.ts";
import { clusterInFull, clusterSummary } from "../cluster-report/terminal.ts";
import { asUserError, type ObservedCluster } from "../cockroach/cluster.ts";
import { ClusterObserver, heardInfo } from "../cockroach/observer.ts";
import { scenarioText } from "../cockroach/scenario.ts";
import { RecordedTrace } from "./recorded-trace.ts";
import { Tap } from "./tap.ts";

export interface TapRequest {
  readonly address: string;
  readonly duration: Duration;
  /** The folder for scenario, trace and summary; null: none is written. */
  readonly out: string | null;
  /** Print each info as a line of JSON, and no summary. */
  readonly json: boolean;
  readonly force: boolean;
  /** The folder with a client's certificates; null: without TLS. */
  readonly certificates: string | null;
  /** Whose certificate to use; null: that of root, or else of node. */
  readonly user: string | null;
}

/**
 * Listens to a node of a running cluster, then writes a recording and a scenario of the cluster. An interruption ends
 * it early and keeps the results so far. Throws `UserError` if no node responds.
 */
export async function runTap(request: TapRequest, io: Io): Promise<number> {
  const { address, duration, out, json, force, certificates } = request;
  const identity = certificates === null ? null : readClientIdentity(certificates, request.user, io.cwd);
  if (out !== null) checkFolder(out, force, io);

  const recorder = new TapRecorder(json ? io.out : null);
  const stopWatching = watchPauses();
  let problem: string | null = null;
  // Listening ends after the given time, at an interruption, or when printing fails.
  const end = Promise.withResolvers<void>();
  using _timer = setTimeout(end.resolve, duration / 1e6);
  const tap = new Tap(address, {
    identity,
    heard(infos, isFirst) {
      try {
        recorder.add(infos, isFirst);
      } catch (error) {
        end.reject(error);
      }
    },
    state(now) {
      problem = now;
      const listens = `listening to ${address} for ${exactDuration(duration)}; Ctrl-C ends it earlier`;
      io.err(now === null ? `${listens}\n` : `waiting for ${address}: ${now}\n`);
    },
  });
  await Promise.race([end.promise, aborted(io.interrupted, tap)]).finally(() => tap.close());
  const warning = stopWatching();
  if (recorder.count === 0) throw new UserError(`${address}: heard nothing (${problem ?? "the node has no infos"})`);

  const cluster = recorder.observer.cluster();
  if (!json) io.out(clusterSummary(cluster) + recorder.delayText());
  if (warning !== "") io.err(`${warning}\n`);
  if (out !== null) writeTapped({ out, address, cluster, trace: recorder.trace, warning }, io);
  return exitCode.ok;
}

/**
 * Detects when the process does not read for a while, because it or the machine is busy, or the reader of its output is
 * slow. The tapped node then buffers some 90 kB, and beyond that keeps only the last version of each info.
 * The function that stops watching says what may be missing; nothing if there was no such pause.
 */
function watchPauses(): () => string {
  let last = performance.now();
  let longest = 0;
  const timer = setInterval(() => {
    const now = performance.now();
    longest = Math.max(longest, now - last - interval);
    last = now;
  }, interval);
  return () => {
    clearInterval(timer);
    if (longest <= tolerated) return "";
    const seconds = (longest / 1000).toFixed(1);
    return `nothing was read for ${seconds} s: updates that were replaced meanwhile may be missing`;
  };
}

/** Milliseconds. */
const interval = 100;
const tolerated = 1000;

const scenarioFile = "scenario.yaml";

const kinds = { [scenarioFile]: "tappedScenario", "trace.csv": "tappedTrace", "summary.txt": "tappedSummary" } as const;

/** A recording cannot be made again, so even the tap's own files are replaced only with `force`. Throws `UserError`. */
function checkFolder(out: string, force: boolean, { cwd }: Io): void {
  for (const [name, kind] of Object.entries(kinds)) {
    const [path, shown] = [resolve(cwd, out, name), join(out, name)];
    checkOwnFile(path, shown, kind);
    if (!force && existsSync(path)) throw new UserError(`${shown} exists already; --force overwrites it`);
  }
}

interface Tapped {
  readonly out: string;
  readonly address: string;
  readonly cluster: ObservedCluster;
  readonly trace: RecordedTrace;
  /** What may be missing; empty for nothing. */
  readonly warning: string;
}

/**
 * Writes a scenario of the cluster, the recording of what it published, and all that is known of it. Throws
 * `UserError`.
 */
function writeTapped({ out, address, cluster, trace, warning }: Tapped, io: Io): void {
  const about = { name: scenarioName(resolve(out)), source: `the gossip of ${address}`, rtt: null };
  const scenario = asUserError(address, () => scenarioText(cluster, about));
  const { text, leftOut } = trace.csv(cluster);
  const notes = [...(warning === "" ? [] : [warning]), ...leftOut.map((what) => `not in trace.csv: ${what}`)];
  const files: Record<keyof typeof kinds, string> = {
    [scenarioFile]: `${scenario}\n${replayHint(trace.duration)}${notes.map((note) => `# ${note}\n`).join("")}`,
    "trace.csv": text,
    "summary.txt": `${clusterInFull(cluster)}${notes.map((note) => `\n${note}\n`).join("")}`,
  };
  for (const [name, content] of Object.entries(files)) {
    const path = join(out, name);
    writeReportFile(resolve(io.cwd, path), path, content);
  }
  const run = shellCommand(["npx", "gossipsim", "run", join(out, scenarioFile)]);
  const paths = Object.keys(files).map((name) => join(out, name));
  io.err(`\nwrote ${paths.join(", ")}; run the scenario with: ${run}\n`);
}

/** Once the recording is over nobody publishes the sentinel, and nodes without it look for peers. */
function replayHint(duration: Duration): string {
  return [
    "# trace.csv has all that was published while the tap listened. To replay it, put this in place of duration and workload above:",
    `# duration: ${exactDuration(duration)}`,
    "# workload:",
    "#   - replay: trace.csv",
    "",
  ].join("\n");
}

/** Records the infos received by a tap, each version once. */
export class TapRecorder {
  readonly observer = new ClusterObserver({ isContinuous: true });
  readonly trace = new RecordedTrace();
  readonly #print: ((text: string) => void) | null;
  /** Nanoseconds from the publication of each new version to its arrival. */
  readonly #delays: number[] = [];
  /** The number of versions received so far. */
  count = 0;

  /** `print` gets a line of JSON for each version; null: nothing is printed. */
  constructor(print: ((text: string) => void) | null) {
    this.#print = print;
  }

  /** `isFirst`: the infos were there when the tap connected. `arrival`: nanoseconds since 1970. */
  add(infos: readonly Info[], isFirst: boolean, arrival: bigint = preciseTime()): void {
    const fresh = infos.filter((info) => this.observer.info(heardInfo(info)));
    this.count += fresh.length;
    this.trace.add(fresh, isFirst);
    if (!isFirst)
      for (const { originStamp } of fresh) this.#delays.push(Number(arrival - nanosecondsSince1970(originStamp)));
    this.#print?.(fresh.map((info) => `${JSON.stringify(lineOf(info, arrival))}\n`).join(""));
  }

  /** How long new versions took to get here, as a line; empty where there was none. */
  delayText(): string {
    const delays = Float64Array.from(this.#delays).sort();
    if (delays.length === 0) return "";
    const [median, p99] = [50, 99].map((percent) => formatDuration(quantile(delays, percent) ?? 0));
    const versions = countOf(delays.length, "update");
    return `\npropagation delay to this tap: median ${median}, p99 ${p99} (${versions}; includes clock offsets)\n`;
  }
}

/** With the names that `/_status/gossip/local` has, and the time of arrival. */
function lineOf({ key, value, originStamp, ttlStamp, nodeId, peerId, hops }: Info, arrival: bigint): object {
  return {
    key,
    nodeId,
    peerId,
    hops,
    origStamp: String(nanosecondsSince1970(originStamp)),
    ttlStamp: String(nanosecondsSince1970(ttlStamp)),
    rawBytes: value.bytes.toBase64(),
    arrivalStamp: String(arrival),
  };
}
