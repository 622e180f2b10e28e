import { Random } from "../../../dist/kernel/random.js";
import { run } from "../../built-simulator.mjs";
import { withSamples } from "../dissemination.mjs";
import { recorder } from "../recorder.mjs";
import { orderRecorder } from "./order-recorder.mjs";
import { spreadRecorder } from "./spread-recorder.mjs";

const second = 1e9;
/** The steady state, as recorded. */
const steady = { from: 10 * second, to: 70 * second };
/** After it, infos of 64 B were published at random nodes, one every half a second. */
const samples = { count: 30, size: 64, from: steady.to + second / 10, pace: second / 2 };

/** One run of a recorded set-up, with the metrics that its recordings have. */
export function wholeRun(scenario, seed) {
  const nodes = scenario.cluster.nodes.length;
  const random = new Random(`seed ${seed}`).fork("samples");
  const watching = {
    whole: recorder({ nodes, ...steady, later: steady.from, pending: false }),
    order: orderRecorder({ until: steady.from }),
    spread: spreadRecorder({ nodes, classes: ["gossip-clients", "liveness", "store"], ...steady }),
    samples: spreadRecorder({ nodes, classes: ["test"], from: steady.to, to: Number.POSITIVE_INFINITY }),
  };
  run(
    { ...withSamples(scenario, samples, random), duration: steady.to + 16 * second },
    { seed, probes: Object.values(watching).map(({ probe }) => probe) },
  );
  return {
    ...watching.whole.metrics(),
    first: watching.order.metrics(),
    spread: { ...watching.spread.metrics(), ...watching.samples.metrics() },
  };
}

/** One run with the metrics of joining alone: until 10 s, or only until all nodes know all. */
export function joinOnly(scenario, seed, { endsWhenJoined = false } = {}) {
  const never = Number.POSITIVE_INFINITY;
  const nodes = scenario.cluster.nodes.length;
  const { probe, metrics } = recorder({ nodes, from: never, to: never, later: steady.from, pending: false });
  const stop = endsWhenJoined ? { when: "membership", settle: 0 } : null;
  run({ ...scenario, duration: steady.from + second / 10, stop }, { seed, probes: [probe] });
  return { joining: metrics().joining };
}
