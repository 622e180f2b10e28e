import type { ReadConfiguration } from "./configuration.ts";
import type { ConfigurationDocument } from "./documents.ts";
import type { Findings } from "./findings.ts";
import type { Setting } from "./settings.ts";
import type { DeployedWorkload } from "./workloads.ts";

/** What the reader of a product gets. */
export interface Reading {
  readonly documents: readonly ConfigurationDocument[];
  readonly workloads: readonly DeployedWorkload[];
  /** From `--nodes`. */
  readonly nodes: number | null;
  readonly findings: Findings;
}

export interface ReadProduct extends Pick<ReadConfiguration, "program" | "settings" | "defaults" | "deployment"> {
  /** All settings about gossip, used or not. */
  readonly related: readonly Setting[];
}

export const defaultNodes = 30;
export const defaultZones = ["zone-a", "zone-b", "zone-c"];
export const defaultSeeds = 3;

export function assumedZones(findings: Findings): string[] {
  findings.assumed.add("three zones, which each group fills in turn, since the files name none (network.sites.names)");
  return defaultZones;
}

export function addressDefaults(isChart: boolean, { workloads }: Reading): ReadProduct["defaults"] {
  return isChart || workloads.some(({ keepsAddress }) => !keepsAddress)
    ? [{ option: "newAddressOnRestart", value: "true", reason: "Kubernetes replaces pods" }]
    : [];
}
