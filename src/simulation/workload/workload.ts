import type { Scenario } from "../../scenario/scenario.ts";
import type { WorkloadItem } from "../../scenario/workload/settings.ts";
import { Applications, type AppWorld } from "./applications.ts";
import { Background } from "./background.ts";
import type { Workload } from "./publishers.ts";
import { publishing } from "./publishing.ts";
import { replay } from "./replay.ts";

export function createWorkload(item: WorkloadItem, index: number, publishers: AppWorld, scenario: Scenario): Workload {
  if ("replay" in item) return replay(item, publishers);
  const random = publishers.random.fork(`workload ${index}`);
  if ("module" in item) return new Applications(item, random, publishers, scenario);
  return "use" in item ? new Background(item, random, publishers) : publishing(item, random, publishers);
}
