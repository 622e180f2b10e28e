import type { Time } from "../../kernel/time.ts";
import { UserError } from "../../kernel/user-error.ts";
import { defaultGauge } from "../../scenario/metrics/gauge-settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Probe } from "../../simulation/trace.ts";
import { followLiveness } from "../world/liveness.ts";
import { Gauge, type GaugeMeasurement } from "./gauge.ts";

/** The most gauges in a run. Each gets a chart, and a run with more probably has node ids or keys in their names. */
const maxGauges = 16;

/** Follows the gauges that the scenario names, and any other that a node sets. */
export function gaugesProbe({ cluster, measure }: Scenario): Probe & { measurement(): GaugeMeasurement[] } {
  const size = { nodes: cluster.nodes.length, bin: measure.bin };
  const gauges = new Map(measure.gauges?.map((settings) => [settings.name, new Gauge(settings, size)]));
  let excess: string | undefined;

  const liveness = followLiveness(
    (time, node, isLive) => {
      for (const gauge of gauges.values()) gauge.setLive(time, node, isLive);
    },
    (time, node) => {
      for (const gauge of gauges.values()) gauge.set(time, node, Number.NaN);
    },
  );
  const add = (time: Time, name: string): Gauge => {
    const gauge = new Gauge({ name, ...defaultGauge }, size);
    for (let node = 1; node <= size.nodes; node++) if (liveness.isLive(node)) gauge.setLive(time, node, true);
    gauges.set(name, gauge);
    return gauge;
  };

  return {
    ...liveness,
    gauged(time, node, name, value) {
      // A probe must not throw into the user's code, which might swallow the error.
      if (gauges.size >= maxGauges && !gauges.has(name)) excess ??= name;
      else (gauges.get(name) ?? add(time, name)).set(time, node, value);
    },
    measurement() {
      if (excess !== undefined)
        throw new UserError(
          `gauge: "${excess}" exceeds the limit of ${maxGauges} gauges; use the same name on every node`,
        );
      return [...gauges.values()].map((gauge) => gauge.measurement()).sort((a, b) => (a.name < b.name ? -1 : 1));
    },
  };
}
