// The types that protocols add to a resolved `Scenario`, for the fields in `fields.ts`.

export type { Release } from "../gossip/releases/versions.ts";
export type {
  BackgroundSettings,
  GroupRelease,
  PolicyName,
  ProtocolSettings,
} from "./cockroach/scenario/settings.ts";
