/** For logarithmic scales of Chart.js, whose own ticks crowd each other on a narrow screen. */
export const decadeTicks = {
  afterBuildTicks(scale: { ticks: { value: number }[] }) {
    scale.ticks = scale.ticks.filter(({ value }) => value.toExponential().startsWith("1e"));
  },
};
