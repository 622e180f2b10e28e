import { formatBytes } from "../kernel/units.ts";
import { guessRemarks, settingRemarks } from "../report/run/causes/remarks.ts";
import type { ReportedScenario } from "../report/run/reported-scenario.ts";
import { visibleLine } from "../report/safe-text.ts";
import { hanging, shortened } from "../report/text-layout.ts";
import type { Io } from "../runner/terminal/io.ts";
import { maxMessageLine } from "../runner/terminal/report-failure.ts";
import { defaults } from "../scenario/defaults.ts";
import { isCockroach } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** What can be said of a scenario without running it. */
export function remarksBeforeRun(scenario: Scenario | ReportedScenario): string[] {
  return [
    ...new Set([
      ...scenario.network.remarks,
      ...scenario.remarks,
      ...settingRemarks(scenario),
      ...guessRemarks(scenario),
      ...defaultPresetCost(scenario),
    ]),
  ];
}

const largeCluster = 100;
/** A map entry of a node id and a time. */
const stampBytes = 14;

/** Somebody who chose no release does not expect the traffic of an old one. */
function defaultPresetCost(scenario: Scenario | ReportedScenario): string[] {
  const { protocol, cluster, workload } = scenario;
  const nodes = typeof cluster.nodes === "number" ? cluster.nodes : cluster.nodes.length;
  const isNamed = "writtenFields" in scenario && scenario.writtenFields?.includes("protocol.preset");
  const isChosen = isNamed || protocol.preset !== defaults.preset || workload.some((item) => "use" in item);
  const isCostly = isCockroach(protocol) && protocol.highWaterStamps === "full" && cluster.descriptors;
  if (!isCostly || nodes < largeCluster || isChosen) return [];
  return [
    `${protocol.preset}, the default preset, adds a timestamp for every node to every message (about ${formatBytes(nodes * stampBytes)} here); \`--set protocol.preset=cockroach-25.4\` sends only those that changed`,
  ];
}

const maxRemarks = 20;
const maxNames = 3;

/** The remarks on all scenarios, sides or points of one command. */
export class Remarks {
  /** By remark: what it applies to. */
  readonly #names = new Map<string, string[]>();
  #scenarios = 0;

  constructor(scenarios: readonly Scenario[] = []) {
    for (const scenario of scenarios) this.add(scenario.name, scenario);
  }

  add(name: string, scenario: Scenario | ReportedScenario): void {
    this.#scenarios++;
    for (const remark of remarksBeforeRun(scenario)) this.#names.getOrInsert(remark, []).push(name);
  }

  /** Prints each once, on standard error. Returns those printed, for the summary to leave out. */
  show({ quiet }: { readonly quiet: boolean }, io: Io): string[] {
    if (quiet) return [];
    const shown = [...this.#names].slice(0, maxRemarks);
    const more = this.#names.size - shown.length;
    const texts = [
      ...shown.map(([remark, names]) => this.#scopeOf(names) + remark),
      ...(more > 0 ? [`and ${more} more; \`validate\` shows all remarks on a scenario`] : []),
    ];
    for (const line of texts.flatMap((text) => hanging("remark: ", visibleLine(text), io.textWidth())))
      io.err(`${shortened(line, maxMessageLine)}\n`);
    return shown.map(([remark]) => remark);
  }

  #scopeOf(names: readonly string[]): string {
    if (names.length === this.#scenarios) return "";
    const more = names.length > maxNames ? [`${names.length - maxNames} more`] : [];
    return `(${[...names.slice(0, maxNames), ...more].join("; ")}) `;
  }
}
