import { type Duration, roundUp, second } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import { isEndless } from "../faults/fault-end.ts";
import { Problems } from "../problems.ts";
import type { Scenario } from "../scenario.ts";
import type { Declared } from "../schema.ts";
import { followsWarmUp } from "../version-defaults.ts";
import { applicationOf } from "../workload/settings.ts";
import type { WrittenMapping } from "../written.ts";
import { autoDuration } from "./duration.ts";
import { autoWarmUp, firstUpdates } from "./warm-up.ts";

/** A scenario's fields once `auto` has been decided. */
export type Timed = Declared & { readonly warmup: Duration };

/** The duration of a draft: longer than anything that a scenario schedules. */
const ample = 1000 * 3600 * second;
/** A recurring fault without an end happens at least this often. */
const recurrences = 3;

/**
 * Decides the warm-up and the duration. They follow from the resolved scenario, which in turn needs them, so `draft`
 * resolves it with provisional values. Throws `ScenarioError`.
 */
export function withTimeline(declared: Declared, tree: WrittenMapping, draft: (fields: Timed) => Scenario): Timed {
  const isOpen = declared.duration === Number.POSITIVE_INFINITY;
  const draftWith = (warmup: Duration) => draft({ ...(isOpen ? withAmpleTime(declared) : declared), warmup });
  const warmup = declared.warmup === "auto" ? chosenWarmUp(draftWith(0), declared, tree) : (declared.warmup ?? 0);
  if (!isOpen) {
    checkRoom(declared, warmup, tree);
    return { ...declared, warmup };
  }
  const scenario = draftWith(warmup);
  const bin = Number.isFinite(declared.measure.bin) ? declared.measure.bin : second;
  const needed = autoDuration({ ...scenario, measure: { ...scenario.measure, bin } });
  return { ...declared, warmup, duration: beforeNextOccurrence(needed, declared) };
}

/** Extends a run to the end of a cycle of its slowest endless fault, when the cluster has had the most time to recover. */
function beforeNextOccurrence(duration: Duration, { faults }: Declared): Duration {
  const [slowest] = faults.filter(isEndless).sort((a, b) => b.every - a.every);
  if (slowest === undefined) return duration;
  const [first = 0] = typeof slowest.at === "object" ? slowest.at.random : [slowest.at];
  return first + roundUp(duration - first, slowest.every);
}

/** If nothing waits for the warm-up, it ends with the first update at the latest. */
function chosenWarmUp(draft: Scenario, { workload = [] }: Declared, tree: WrittenMapping): Duration {
  const isAwaited = applicationOf(draft) || workload.some((item, index) => followsWarmUp(item, index, tree));
  return (isAwaited ? [] : firstUpdates(draft)).reduce((a, b) => Math.min(a, b), autoWarmUp(draft));
}

function withAmpleTime(declared: Declared): Declared {
  const faults = declared.faults.map((fault) => (isEndless(fault) ? { ...fault, times: recurrences } : fault));
  return { ...declared, faults, duration: ample, measure: { ...declared.measure, bin: Number.POSITIVE_INFINITY } };
}

function checkRoom({ duration }: Declared, warmup: Duration, tree: WrittenMapping): void {
  if (duration > warmup) return;
  const problems = new Problems(tree);
  problems.add(
    ["duration"],
    `${formatDuration(duration)} leaves nothing to measure after the warm-up of ${formatDuration(warmup)}, which is part of it; write "duration: auto" or a longer one, or a shorter "warmup"`,
  );
  problems.throwIfAny();
}
