/** What of a scale of Chart.js its callbacks read and set. */
interface Scale {
  max: number;
  ticks: { value: number }[];
}

/** For linear scales of bytes. Chart.js counts in tens; these ticks go up by powers of two. */
export const binaryTicks = {
  bounds: "data" as const,
  afterDataLimits(scale: Scale) {
    const step = binaryStep(scale.max);
    scale.max = Math.max(1, Math.ceil(scale.max / step)) * step;
  },
  afterBuildTicks(scale: Scale) {
    const step = binaryStep(scale.max);
    scale.ticks = Array.from({ length: Math.round(scale.max / step) + 1 }, (_, index) => ({ value: index * step }));
  },
};

/** A power of two, of which two to four reach up to `max`. */
function binaryStep(max: number): number {
  return 2 ** Math.ceil(Math.log2(Math.max(1, max) / 4.001));
}
