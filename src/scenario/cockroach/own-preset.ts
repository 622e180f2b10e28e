import { sentinelKey } from "../../gossip/keys.ts";
import { formatBytes } from "../../kernel/units.ts";
import { isReservedKey } from "../../node/app/keys.ts";
import { limits } from "../../node/app/limits.ts";
import type { Context } from "../context.ts";
import type { ScenarioRules } from "../protocol/rules.ts";
import { cockroachOnlyRemarks } from "../remarks.ts";
import type { WorkloadItem } from "../workload/settings.ts";
import { show } from "../written.ts";
import { cockroachRules } from "./rules.ts";

/**
 * The rules of `preset: gossipsim`. What only CockroachDB's nodes can publish is left out with a remark, so that one
 * file runs with every preset.
 */
export const ownPresetRules: ScenarioRules = {
  ...cockroachRules,
  usualWorkload: () => [],
  choose(declared, cluster, reading) {
    const { context } = reading;
    const groups = cluster.groups?.map(({ use: _, ...group }) => group) ?? [];
    const choice = cockroachRules.choose(declared, { ...cluster, groups }, reading);
    return {
      ...choice,
      complete(scenario) {
        const { workload, faults } = scenario;
        // The library publishes a sentinel of its own, so none goes missing.
        const reserved = [...new Set(workload.flatMap(infosOf).map(({ key }) => key))].filter(
          (key) => isReservedKey(key) && key !== sentinelKey,
        );
        const ignored = [
          ...(workload.some((item) => "use" in item) ? ["`use` in `workload`"] : []),
          ...(cluster.groups?.some(({ use }) => use !== undefined) ? ["a group's `use`"] : []),
        ];
        context.remarks.push(...cockroachOnlyRemarks(declared.preset, ignored));
        if (reserved.length > 0)
          context.remarks.push(
            `left out of the workload, because the library reserves such keys for itself: ${reserved.slice(0, 3).map(show).join(", ")}${reserved.length > 3 ? ", …" : ""}`,
          );
        if (faults.some((fault) => fault.kind === "stop" && fault.drain > 0 && fault.memory === "kept"))
          context.remarks.push(
            `a library node that has said goodbye cannot resume, so it stays out after a \`stop\` with \`drain\` and \`memory: kept\``,
          );
        checkSizes(workload, context);
        return choice.complete({ ...scenario, workload: workload.flatMap(writablePart) });
      },
    };
  },
};

function infosOf(item: WorkloadItem): readonly { readonly key: string; readonly size: unknown }[] {
  if ("replay" in item) return item.replay;
  return "infos" in item ? item.infos : [];
}

const isWritable = ({ key }: { readonly key: string }) => !isReservedKey(key);

function writablePart(item: WorkloadItem): WorkloadItem[] {
  if ("module" in item) return [item];
  if ("use" in item || !infosOf(item).some(isWritable)) return [];
  return [
    "replay" in item
      ? { ...item, replay: item.replay.filter(isWritable) }
      : { ...item, infos: item.infos.filter(isWritable) },
  ];
}

/** A size that is drawn can only be checked during the run. */
function checkSizes(workload: readonly WorkloadItem[], { problems }: Context): void {
  for (const [index, item] of workload.entries()) {
    const large = infosOf(item)
      .filter(isWritable)
      .find(({ size }) => typeof size === "number" && size > limits.valueBytes);
    if (large !== undefined)
      problems.add(
        ["workload", index],
        `the value of ${show(large.key)} is too large: the library allows ${formatBytes(limits.valueBytes)}`,
      );
  }
}
