import type { BackgroundOptions } from "../../gossip/releases/background-options.ts";
import { backgrounds, type Release, releaseNames } from "../../gossip/releases/versions.ts";
import type { Context } from "../context.ts";
import type { FieldPath } from "../written.ts";
import type { DeclaredUse } from "./background-schema.ts";
import type { BackgroundSettings } from "./settings.ts";

/**
 * Fills in the options that the scenario leaves to the release. Those that the release does not have lapse, so that any
 * scenario can try another one.
 */
export function resolveUse(declared: DeclaredUse, path: FieldPath, { problems, remarks }: Context): BackgroundSettings {
  const { version: use, ...written } = typeof declared === "string" ? { version: declared } : declared;
  const own = { ...written };
  for (const name of Object.keys(own) as (keyof typeof own & keyof BackgroundOptions)[]) {
    if (backgrounds[use][name] !== null) continue;
    remarks.push(`"${name}" of \`use\` does nothing, since ${use} does not gossip this: ${releasesWith(name)}`);
    delete own[name];
  }
  const settings = { ...backgrounds[use], ...own, use };
  if (settings.minStoreChanges > settings.maxStoreChanges) {
    const { minStoreChanges: min, maxStoreChanges: max } = settings;
    const name = "minStoreChanges" in own ? "minStoreChanges" : "maxStoreChanges";
    problems.add([...path, name], `the minimum of ${min} changes is more than the maximum of ${max}`);
  }
  return settings;
}

/** "cockroach-2.1 to cockroach-19.2 do" */
function releasesWith(name: keyof BackgroundOptions): string {
  const having: readonly Release[] = releaseNames.filter(
    (release) => release !== "greatdb" && backgrounds[release][name] !== null,
  );
  return having.length === 1 ? `only ${having[0]} does` : `${having.at(-1)} to ${having[0]} do`;
}
