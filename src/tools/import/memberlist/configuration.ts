import type { Duration } from "../../../kernel/time.ts";

/** What `import` learns of a protocol from a real program's configuration files. */
export interface ReadConfiguration {
  /** Whose configuration it is, as in "read the settings of Consul". */
  readonly program: string;
  readonly preset: string;
  readonly settings: readonly ReadSetting[];
  /** Options that the files leave unset, where the program's default is not the preset's. */
  readonly defaults: readonly { readonly option: string; readonly value: string; readonly reason: string }[];
  readonly deployment: Deployment;
  /** Settings about gossip that have no effect on the scenario. */
  readonly unused: readonly (ConfigurationPlace & { readonly reason: string })[];
  /** How many settings are about something else. */
  readonly unrelated: number;
  /** What the preset supplies although it may be otherwise in the real cluster. */
  readonly assumed: readonly string[];
  /** The assumptions that a bill depends on most, in a word or two each. */
  readonly guessed: readonly string[];
}

/** The processes that gossip. */
export interface Deployment {
  readonly zones: readonly string[];
  readonly groups: readonly DeployedGroup[];
  /** How many nodes each one joins. */
  readonly seeds: number | "all";
  /** Whether the seeds are whichever nodes are running, and not the first ones. */
  readonly joinsByDns: boolean;
}

export interface DeployedGroup {
  readonly name: string;
  readonly nodes: number;
  /** Null if it is spread over all zones. */
  readonly zone: string | null;
  /** How many of its nodes the join addresses name, where those are fixed. */
  readonly seeds?: number;
  /** Where its size comes from. */
  readonly source: string;
  readonly heartbeats: readonly Heartbeat[];
}

/** What each node of a group publishes to one ring. */
export interface Heartbeat {
  readonly ring: string;
  readonly tokens: number;
  readonly bytes: number;
  /** 0 if it only registers. */
  readonly period: Duration;
}

/** The products that `import --as` can name. */
export const productNames = ["mimir", "loki", "tempo", "cortex", "consul"] as const;

/** What the user adds to the files. */
export interface ReadOptions {
  /** The product that they configure; null to recognize it. */
  readonly product: string | null;
  /** Which of several clusters in the files. */
  readonly cluster?: string | null;
  /** How many ingesters or agents; null to take the files' word. */
  readonly nodes: number | null;
  /** The known name that a misspelt one is close to. */
  readonly nearestName: (name: string, known: readonly string[]) => string | undefined;
}

export interface ReadSetting {
  readonly option: string;
  /** The option's value, in scenario notation. */
  readonly value: string;
  readonly from: ConfigurationPlace;
}

export interface ConfigurationPlace {
  readonly file: string;
  readonly line: number;
  /** The setting's name in that file. */
  readonly name: string;
}

export interface ConfigurationText {
  readonly name: string;
  readonly text: string;
}

/** A configuration that cannot be read; the message begins with the file and the line. */
export class ConfigurationError extends Error {
  override readonly name = "ConfigurationError";
  readonly line: number;
  readonly problem: string;
  /** Further lines, such as the choices that the user has. */
  readonly details: readonly string[];

  constructor(
    { file, line }: Pick<ConfigurationPlace, "file" | "line">,
    problem: string,
    details: readonly string[] = [],
  ) {
    super(`${file}:${line}: ${problem}`);
    this.line = line;
    this.problem = problem;
    this.details = details;
  }
}
