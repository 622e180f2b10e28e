/** What a GraphML file of the Internet Topology Zoo says of a link's speed, each as it is written there. */
export interface WrittenSpeed {
  /** Bits per second. */
  readonly raw: string | undefined;
  readonly speed: string | undefined;
  /** The unit prefix of `speed`: K, M, G or T. */
  readonly units: string | undefined;
  readonly label: string | undefined;
}

/** Bits per second, from the plainest that is written; undefined when nothing there is a speed. */
export function readLinkSpeed({ raw = "", speed = "", units = "", label = "" }: WrittenSpeed): number | undefined {
  return believable(raw === "" ? Number.NaN : Number(raw)) ?? fromText(`${speed} ${units}`) ?? fromText(label);
}

/**
 * Bits per second of a speed with its unit, which may count bytes: `100 Mibit`, `12.5 MB/s`. Undefined for other text.
 */
export function readSpeed(text: string): number | undefined {
  const bytes = /(?<=[\d\s]|[kKMGT]i?)(?:B(?=\/s|ps)|[Bb]ytes?)/;
  const speed = fromText(text.replace(bytes, "bit"));
  return speed !== undefined && bytes.test(text) ? believable(8 * speed) : speed;
}

/** The unit in a name such as `bandwidth_mbps` or `Speed (MB/s)`. */
export function speedUnitIn(name: string): string | undefined {
  const words = name.replace(/([a-z])([KMGT])/, "$1 $2");
  return /(?<![a-z])(?:[kmgt]i?)?(?:bps|b(?:its?)?\/s|bits?)(?![a-z])/i.exec(words)?.[0].replace("BPS", "bps");
}

/**
 * A link's loss: a fraction, unless the text or its `name` says percent, or the whole file `usesPercent`. Undefined for other
 * text.
 */
export function readLoss(
  text: string,
  name: string,
  usesPercent: boolean,
): { share: number; reading: string } | undefined {
  const hasSign = text.endsWith("%");
  const isPercent = hasSign || usesPercent || /%|pct|percent/i.test(name);
  const share = Number(text.replace(/%$/, "") || Number.NaN) / (isPercent ? 100 : 1);
  const reading = hasSign ? "with its unit" : isPercent ? "in percent" : "as a share of one";
  return share >= 0 && share <= 1 ? { share, reading } : undefined;
}

/**
 * A speed with its unit, as in `10 Gbps`, `<2.5 Gbit/s` (where the bound is all that is known) and `2x10G`, or a name
 * such as `OC-3`.
 */
function fromText(text: string): number | undefined {
  const [, times, metric, prefix = ""] = withPrefix.exec(text) ?? withoutPrefix.exec(text) ?? [];
  if (metric !== undefined) {
    const key = /^[kmgt]i$/i.test(prefix) ? prefix.slice(0, 2) : prefix.charAt(0);
    return believable(Number(times ?? 1) * Number(metric) * (prefixes.get(key.toLowerCase()) ?? 1));
  }
  for (const [pattern, bitsPerSecond] of names) {
    const found = pattern.exec(text);
    if (found !== null) return believable(Number(found[1] ?? 1) * bitsPerSecond);
  }
  return undefined;
}

const withPrefix =
  /(?<![\d.])(?:(\d+)\s*[x×*]\s*)?(\d+(?:\.\d+)?)\s*([kmgt]i(?=b)|k(?:ilo)?|m(?:ega)?|g(?:iga)?|t(?:era)?)(?:b(?:it)?s?)?\s*(?:ps|\/s(?:ec)?)?(?![a-z])/i;
const withoutPrefix = /(?<![\d.])(?:(\d+)\s*[x×*]\s*)?(\d+(?:\.\d+)?)\s*(?:bps|b(?:it)?s?\/s(?:ec)?)(?![a-z])/i;

const prefixes = new Map([
  ["k", 1e3],
  ["m", 1e6],
  ["g", 1e9],
  ["t", 1e12],
  ["ki", 1024],
  ["mi", 1_048_576],
  ["gi", 1_073_741_824],
  ["ti", 1_099_511_627_776],
]);

/** Bits per second of what telephony and Ethernet have names for, times the number in the name. */
const names: readonly (readonly [RegExp, number])[] = [
  [/\b(?:OC|STS)[- ]?(\d+)c?\b/i, 51.84e6],
  [/\bSTM[- ]?(\d+)\b/i, 155.52e6],
  [/\b(?:T|DS)-?1\b/i, 1.544e6],
  [/\b(?:T|DS)-?3\b/i, 44.736e6],
  [/\bE-?1\b/i, 2.048e6],
  [/\bE-?3\b/i, 34.368e6],
  [/\b(\d+)?\s*(?:G(?:ig|b)?E|Gig(?:abit)? Ethernet)\b/i, 1e9],
  [/\b(?:FE|Fast Ethernet)\b/i, 100e6],
];

/** No link is faster than a thousand terabits per second; such values are mistakes in the file. */
function believable(bitsPerSecond: number): number | undefined {
  return bitsPerSecond >= 1 && bitsPerSecond <= 1e15 ? bitsPerSecond : undefined;
}
