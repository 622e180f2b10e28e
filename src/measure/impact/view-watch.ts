import type { Probe } from "../../simulation/trace.ts";
import type { ViewsProbe } from "../views.ts";
import type { FaultImpact } from "./fault-impact.ts";
import type { Strike } from "./strike.ts";

/** Takes the place of `OverlayWatch` for a protocol without lasting connections: a fault is noticed when all see its nodes dead. */
export class ViewWatch {
  readonly probe: Probe = {};
  readonly #views: ViewsProbe | null;

  constructor(views: ViewsProbe | null) {
    this.#views = views;
  }

  began(): void {}

  ended(): void {}

  of({ effect, from, action }: Strike): Pick<FaultImpact, "detection" | "cutOff"> {
    const time = "nodes" in effect ? this.#views?.noticed(effect.nodes, from) : undefined;
    const by = time === undefined ? "nothing" : "views";
    return { detection: { severs: action !== "slows", connections: 0, time: time ?? null, by }, cutOff: null };
  }
}
