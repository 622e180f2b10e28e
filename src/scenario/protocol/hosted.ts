import { present } from "../../kernel/assert.ts";
import type { OptionValue } from "../../protocol/options.ts";
import { shippedWith } from "../../protocols/registry.ts";
import type { Context } from "../context.ts";
import { moduleAt } from "../module-code.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { Scenario } from "../scenario.ts";
import type { DeclaredHosted } from "./schema.ts";
import type { HostedSettings } from "./settings.ts";

export interface HostedChoice {
  readonly settings: HostedSettings;
  /** Whether its nodes report their views. */
  readonly hasMembership: boolean;
}

/** Fills in the options that the scenario leaves to its preset, or reads the module. */
export function resolveHosted(declared: DeclaredHosted, readFileAt: ReadFileAt, context: Context): HostedChoice {
  const { problems, remarks } = context;
  if ("module" in declared) {
    const named = { at: ["protocol", "module"], name: declared.module, example: "./push.mjs" };
    const module = problems.attempt(() => moduleAt(named, readFileAt, context), null);
    const settings = { preset: module?.files[0]?.path ?? "", options: declared.options ?? {}, module };
    return { settings, hasMembership: declared.membership ?? false };
  }
  const shipped = present(shippedWith(declared.shipped));
  const preset = present(shipped.presets[declared.shipped]);
  const options = { ...preset.options, ...declared.options } as Record<string, OptionValue>;
  for (const { option, message } of shipped.problems?.(options) ?? [])
    problems.add(option in declared.options ? ["protocol", option] : ["protocol"], message);
  if (preset.remark !== undefined) remarks.push(preset.remark);
  return { settings: { preset: declared.shipped, options }, hasMembership: shipped.protocol.membership ?? false };
}

/**
 * The scenario with another protocol than CockroachDB's. What only that one has lapses, so that one file can be run with several protocols: `use`, node ids,
 * callbacks, and the releases of groups.
 */
export function withHosted(scenario: Scenario, { settings, hasMembership }: HostedChoice): Scenario {
  const { cluster, workload, host } = scenario;
  return {
    ...scenario,
    cluster: {
      ...cluster,
      descriptors: cluster.descriptors && hasMembership,
      start: { ...cluster.start, as: "new", ids: "at-start", listen: "at-start" },
    },
    host: { ...host, callbacks: [] },
    protocol: settings,
    workload: workload.filter((item) => !("use" in item)),
    groupReleases: [],
  };
}

/** What cannot lapse without making it another scenario, each with its place. */
export function cockroachOnlyIn({ workload, faults, cluster }: Scenario): (readonly [path: string, what: string])[] {
  const clusters = new Set(cluster.nodes.map((node) => node.cluster));
  return [
    ...(workload.some((item) => "module" in item) ? [["workload", "an application"] as const] : []),
    ...(faults.some(({ kind }) => kind === "upgrade") ? [["faults", "an upgrade"] as const] : []),
    ...(clusters.size > 1 ? [["cluster", "several clusters"] as const] : []),
  ];
}
