/** What of a scale of Chart.js its callbacks read and set. */
interface Scale {
  min: number;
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

/** Ticks for logarithmic scales: each tick is the same power of two times the one before. */
export const logarithmicBinaryTicks = {
  afterBuildTicks(scale: Scale) {
    const [low, high] = [Math.log2(scale.min), Math.log2(scale.max)];
    const step = [1, 2, 5, 10].find((size) => (high - low) / size <= 7) ?? 10;
    const first = Math.ceil(low / step);
    const count = Math.floor(high / step) - first + 1;
    scale.ticks = Array.from({ length: Math.max(0, count) }, (_, index) => ({ value: 2 ** ((first + index) * step) }));
  },
};
