import { holdings, second } from "./probes.mjs";

const victim = 2;

export const ownInfo = {
  number: 13,
  settings: [{ name: "version 2.1", file: "e13-own-info.yaml" }],
  watch(scenario) {
    const [crash] = scenario.faults;
    const back = crash.at + crash.restart;
    const infos = holdings((key) => key === "own" || key === "other");
    let regained = Number.POSITIVE_INFINITY;
    const probe = {
      stored(time, node, { key }) {
        if (node === victim && key === "other" && time >= back) regained = Math.min(regained, time - back);
      },
    };
    const holders = (key) => infos.nodes().filter((node) => infos.of(node, key) !== null);
    return {
      probes: [infos, probe],
      metrics: () => ({
        holders: holders("own").length,
        own: holders("own").includes(victim) ? 1 : 0,
        other: regained / second,
      }),
    };
  },
};
