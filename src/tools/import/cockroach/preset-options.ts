import { type Release, releases } from "../../../gossip/releases/versions.ts";
import { writtenOptions } from "../../../scenario/protocol/written-options.ts";

/** The protocol options of a release as a scenario would write them. */
export function presetOptions(release: Release): ReadonlyMap<string, unknown> {
  return writtenOptions(releases[release], ["protocol"]);
}
