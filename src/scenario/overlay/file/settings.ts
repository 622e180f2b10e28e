import type { ScenarioFile } from "../../named-file.ts";
import type { Sites } from "../../sites/settings.ts";
import type { NamedGraph } from "./named-graph.ts";
import type { GraphSettings } from "./schema.ts";

/** A graph file, before its nodes have ids and places. */
export interface OverlayFile {
  readonly source: ScenarioFile;
  readonly settings: GraphSettings;
  readonly graph: NamedGraph;
  /** The cluster's number of nodes. */
  readonly count: number;
  /** Absent where the scenario has sites. */
  readonly network?: OwnNetwork;
}

/** The network of an overlay's own graph, with a site for each node. */
export interface OwnNetwork {
  readonly sites: Sites;
  /** For each of the file's nodes, the index of its site. */
  readonly homes: readonly number[];
}
