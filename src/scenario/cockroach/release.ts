import { releases } from "../../gossip/releases/versions.ts";
import type { Context } from "../context.ts";
import type { FieldPath } from "../written.ts";
import { withPolicy } from "./policy.ts";
import type { DeclaredRelease } from "./schema.ts";
import { baseRelease, type ProtocolSettings } from "./settings.ts";

/** Fills in the options that the scenario leaves to its preset, and finds those that contradict each other. */
export function resolveProtocol(
  declared: DeclaredRelease,
  path: FieldPath,
  { problems, written }: Context,
): ProtocolSettings {
  const { policy = "shipped" } = declared;
  const settings = withPolicy(
    { ...releases[baseRelease(declared.preset)], ...declared },
    typeof policy === "string" ? policy : "custom",
  );
  if (settings.highWaterStamps === "delta" && settings.resend === "replace") {
    // Where replacing is the preset's doing, that is where the reader has to look.
    const because = written([...path, "resend"]) === "nothing" ? `, which ${settings.preset} does` : "";
    problems.add(
      [...path, "highWaterStamps"],
      `"delta" needs "resend: ratchet": differences say nothing to a peer that replaces what it knew${because}`,
    );
  }
  const { clientsInterval, clientsTtl } = settings;
  if (Number.isFinite(clientsInterval) && clientsTtl <= clientsInterval) {
    const name = written([...path, "clientsTtl"]) === "nothing" ? "clientsInterval" : "clientsTtl";
    problems.add([...path, name], "the list of clients would expire before it is published again");
  }
  return settings;
}
