import { backgrounds, connectionTimers, type Release, releases } from "../../gossip/releases/versions.ts";
import { shippedWith } from "../../protocols/registry.ts";
import { writeValue } from "../notation.ts";
import { outlinesAt } from "../outline.ts";

/** The protocol options of a release as a scenario would write them. */
export function presetOptions(release: Release): ReadonlyMap<string, unknown> {
  return writtenOptions(releases[release], ["protocol"]);
}

/** The same for a preset of another protocol; none for a name that is no such preset. */
export function shippedOptions(preset: string): ReadonlyMap<string, unknown> {
  return writtenOptions(shippedWith(preset)?.presets[preset]?.options ?? {}, ["protocol"]);
}

/** The options of what the nodes of a release publish by themselves, as a scenario would write them. */
export function backgroundOptions(release: Release): ReadonlyMap<string, unknown> {
  return writtenOptions(backgrounds[release], ["workload", "0", "use"]);
}

/** The timers of a release's connections, as a scenario would write them under `network` and `network.keepalive`. */
export function timerOptions(release: Release): ReadonlyMap<string, unknown> {
  const timers = connectionTimers[release];
  return new Map([...writtenOptions(timers, ["network"]), ...writtenOptions(timers, ["network", "keepalive"])]);
}

/** Options without a field at `path`, or without a value, are left out. */
function writtenOptions(options: object, path: readonly string[]): ReadonlyMap<string, unknown> {
  const given = Object.entries(options).filter(([, value]) => value !== null);
  return new Map(
    given.flatMap(([name, value]) =>
      outlinesAt([...path, name]).map(({ kind }): [string, unknown] => [
        name,
        writeValue(value, kind.type === "value" ? kind.notation : undefined),
      ]),
    ),
  );
}
