import hooks from "node:perf_hooks";
import { type Life, perLife } from "../life.ts";
import { type Callback, virtualize } from "../patch.ts";

type Entry = hooks.PerformanceEntry;

const timelineOf = perLife(() => ({ entries: [] as Entry[] }));

/** Each process has its own marks and measures, in virtual time. Nothing observes the real event loop. */
export function virtualizePerformance(): void {
  virtualizeEntries("mark", "clearMarks", (_, options) => ({ startTime: performance.now(), ...Object(options) }));
  virtualizeEntries("measure", "clearMeasures", measureOptions);
  const select = (life: Life, name?: string, type?: string) =>
    timelineOf(life)
      .entries.filter((entry) => matches(entry, name, type))
      .sort((a, b) => a.startTime - b.startTime);
  for (const name of ["getEntries", "getEntriesByName"]) virtualize(performance, name, select);
  virtualize(performance, "getEntriesByType", (life, type: string) => select(life, undefined, type));
  virtualize(performance, "markResourceTiming", () => {});
  for (const owner of [performance, hooks])
    virtualize(owner, "eventLoopUtilization", () => ({ idle: performance.now(), active: 0, utilization: 0 }));
  virtualize(hooks.PerformanceObserver.prototype, "observe", () => {});
  virtualize(hooks, "monitorEventLoopDelay", () =>
    Object.assign(hooks.createHistogram(), { enable: () => true, disable: () => true }),
  );
}

function matches(entry: Entry, name = entry.name, type: string = entry.entryType): boolean {
  return entry.name === name && entry.entryType === type;
}

function virtualizeEntries(
  type: string,
  clearing: string,
  options: (life: Life, ...values: unknown[]) => object,
): void {
  const clear = virtualize(performance, clearing, (life, name?: string) => {
    timelineOf(life).entries = timelineOf(life).entries.filter((entry) => !matches(entry, name, type));
  });
  const create: Callback = virtualize(performance, type, (life, name, ...values: unknown[]) => {
    const entry = create.call(performance, name, options(life, ...values)) as Entry;
    clear.call(performance);
    timelineOf(life).entries.push(entry);
    return entry;
  });
}

/** An unknown mark stays a name, for Node.js to reject. */
function measureOptions(life: Life, first: unknown, endMark: unknown): object {
  const { start, end = endMark, duration, detail } = Object(typeof first === "string" ? { start: first } : first);
  const timeOf = (mark: unknown) =>
    timelineOf(life).entries.findLast(({ name, entryType }) => name === mark && entryType === "mark")?.startTime ??
    mark;
  const endsNow = end === undefined && (start === undefined || duration === undefined);
  return { start: timeOf(start), end: endsNow ? performance.now() : timeOf(end), duration, detail };
}
