// Users name these metrics. Each is described from its name alone, so that stored results open without their code.

import { asGauges } from "./entries.ts";
import { gaugeIn, isGaugeTime } from "./gauge-settings.ts";
import { type CatalogEntry, metric } from "./metric.ts";

export type OwnMetricName = `protocol.${string}` | `gauge.${string}`;

/** Whether a name, path or pattern lies where users name the metrics, so that no schema can list them. */
export function isUnderOwnMetrics(name: string): boolean {
  return /^(?:gauge|protocol)\./.test(name);
}

/** Undefined for any other name. */
export function ownEntry(text: string): CatalogEntry<OwnMetricName> | undefined {
  const name = text as OwnMetricName;
  const gauge = gaugeIn(name);
  if (gauge === undefined) return protocolEntry(name);
  const shared = { ...asGauges, family: "gauge" } as const;
  return isGaugeTime(name)
    ? metric(name, "ns", `${gauge} converged`, { ...shared, awaits: "milestone" })
    : metric(name, "count", `${gauge} at the end, ${name.split(".")[2]}`, { ...shared, worse: "neither" });
}

function protocolEntry(name: OwnMetricName): CatalogEntry<OwnMetricName> | undefined {
  const [, section, own] = /^protocol\.(?:(messages|bytes|parts)\.)?([A-Za-z][\w-]*)$/.exec(name) ?? [];
  if (own === undefined) return undefined;
  const label = section === undefined ? own : section === "parts" ? `bytes of ${own}` : `messages of kind ${own}`;
  return metric(name, section === "bytes" || section === "parts" ? "B" : "count", label, {
    family: "protocol",
    needs: ["hosted"],
    qualifiers: ["nodes", "window"],
    instrument: "protocol",
    always: true,
    ...(section === "parts" && { partOf: "bytes.envelope" }),
  });
}
