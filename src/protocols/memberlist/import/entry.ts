import type { ConfigurationPlace } from "../../configuration.ts";

/** One setting of a file. Its name is its path, joined by dots. */
export interface ConfigurationEntry extends ConfigurationPlace {
  /** Null for a list. */
  readonly value: string | null;
}
