import { sum } from "../../kernel/sum.ts";
import type { Time } from "../../kernel/time.ts";
import type { RunData } from "../html/run-data.ts";
import type { RunModel } from "./run-model.ts";

/** Something on the timeline that one may want to jump to. */
export interface TimelineMark {
  readonly time: Time;
  readonly label: string;
  readonly kind: "membership" | "settled" | "fault" | "healed" | "refusals" | "difference";
}

/** The marks on a run's timeline, in chronological order. */
export function marksOf(run: RunModel, data: RunData): TimelineMark[] {
  const marks: TimelineMark[] = [];
  if (data.membershipTime !== null)
    marks.push({ time: data.membershipTime, label: "membership complete", kind: "membership" });
  for (const { time, complete } of data.membershipChanges)
    marks.push({
      time,
      label: complete ? "membership regained" : "membership lost",
      kind: complete ? "membership" : "fault",
    });
  if (data.settledTime !== null)
    marks.push({
      time: data.settledTime,
      label: run.hasOverlay ? "connections settled" : "views settled",
      kind: "settled",
    });
  for (const { words, from, to } of run.header.faults) {
    marks.push({ time: from, label: words, kind: "fault" });
    if (to !== null) marks.push({ time: to, label: `${words} is over`, kind: "healed" });
  }
  marks.push(...refusalBursts(run));
  return marks.sort((a, b) => a.time - b.time);
}

/**
 * Moments of many refusals: windows of a hundredth of the run with three times as many as on average, and ten at least.
 */
function refusalBursts({ links, header }: RunModel): TimelineMark[] {
  const width = header.endTime / 100;
  const counts = new Array<number>(101).fill(0);
  for (const { end, ended } of links) {
    const window = Math.floor(ended / width);
    if (end === "refused") counts[window] = (counts[window] ?? 0) + 1;
  }
  const threshold = Math.max(10, (3 * sum(counts)) / 100);
  return counts.flatMap((count, window): TimelineMark[] => {
    const isPeak = count >= threshold && count >= (counts[window - 1] ?? 0) && count > (counts[window + 1] ?? 0);
    return isPeak ? [{ time: window * width, label: `${count} connections refused`, kind: "refusals" }] : [];
  });
}
