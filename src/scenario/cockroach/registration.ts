import { releaseNames, releases, steps } from "../../gossip/releases/versions.ts";
import { libraryPreset, nodeProtocolDefaults } from "../../node/app/defaults.ts";
import { defaultFailureTimeout, timingOf } from "../../node/app/platform.ts";
import type { ProtocolDeclarations } from "../../protocols/protocol.ts";
import type { RegisteredProtocol } from "../protocol/rules.ts";
import { cockroachKinds } from "./metrics.ts";
import { ownPresetRules } from "./own-preset.ts";
import { cockroachRules } from "./rules.ts";
import { ownPreset } from "./settings.ts";
import { cockroachTunable, writtenRegionalDefaults } from "./tunable.ts";

/** `cockroach/protocol.ts` adds the code, which only threads that simulate load. */
export const cockroachDeclarations: ProtocolDeclarations = {
  name: "cockroach",
  kinds: cockroachKinds,
};

export const cockroach: RegisteredProtocol = {
  protocol: cockroachDeclarations,
  presets: Object.fromEntries(
    releaseNames.map((name) => [
      name,
      {
        description: name === "greatdb" ? "GreatDB." : `CockroachDB ${steps[name].covers}.`,
        options: { ...releases[name] },
      },
    ]),
  ),
  rules: cockroachRules,
  tunable: cockroachTunable,
  defaults: writtenRegionalDefaults,
};

export const libraryNode: RegisteredProtocol = {
  ...cockroach,
  protocol: { ...cockroachDeclarations, name: ownPreset },
  presets: {
    [ownPreset]: {
      description: "The library's own node, with the defaults of `Gossip.start`.",
      options: { ...releases[libraryPreset], ...nodeProtocolDefaults(libraryPreset, timingOf(defaultFailureTimeout)) },
    },
  },
  rules: ownPresetRules,
};
