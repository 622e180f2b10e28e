import { type Duration, millisecond } from "../../kernel/time.ts";
import { readLinkSpeed, readLoss, readSpeed, speedUnitIn } from "../network/link-speed.ts";
import type { Mistake } from "../scenario-error.ts";
import { directionIn, headingWords, timeUnitOf, unitIn, unitName } from "../table/headings.ts";
import { show } from "../written.ts";
import { maxLatency, readLatency } from "./latency-value.ts";
import type { GraphNode } from "./settings.ts";
import type { WrittenElement, WrittenGraph } from "./written-graph.ts";

/** What `weight`, `distance` and `length` are, of which files do not say it. */
export type WeightUnit = "ns" | "us" | "ms" | "s" | "km";

export interface DescribedNode extends GraphNode {
  /** Degrees; undefined when the file gives none, or only one of the two. */
  readonly coordinates: { readonly latitude: number; readonly longitude: number } | undefined;
  /** What its hosts can send and receive, in bits per second. */
  readonly up: number | undefined;
  readonly down: number | undefined;
}

/** Undefined where the file says nothing. */
export interface DescribedEdge {
  /** Indices of nodes. */
  readonly from: number;
  readonly to: number;
  readonly directed: boolean;
  /** One way. */
  readonly latency: Duration | undefined;
  /** Kilometres. */
  readonly length: number | undefined;
  /** Bits per second. */
  readonly rate: number | undefined;
  /** Share of the segments. */
  readonly loss: number | undefined;
}

export interface DescribedGraph {
  readonly nodes: readonly DescribedNode[];
  readonly edges: readonly DescribedEdge[];
  /** What is not read, for people. */
  readonly remarks: readonly string[];
  /** Edges have a weight or length, of which nothing says what it is. */
  readonly hasUnknownWeights: boolean;
  /** What is read of edges and hosts, and as what: `"delay" in µs`. */
  readonly read: readonly string[];
  /** The readings of latencies whose unit or direction the file leaves open. */
  readonly assumed: readonly string[];
}

/**
 * Reads the attributes that the Internet Topology Zoo, Shadow, networkx and igraph give nodes and edges. Names count in
 * whatever case, with or without `_`; latencies are milliseconds where no unit is stated: by the value, the name, or an
 * attribute such as `delay_unit`. Adds to `mistakes`.
 */
export function describeGraph(
  graph: WrittenGraph,
  weightUnit: WeightUnit | undefined,
  mistakes: Mistake[],
): DescribedGraph {
  const unread = new Map<string, Set<string>>();
  const shared: Shared = {
    units: unitsIn(graph.attributes),
    isMininet: isMininet(graph),
    unread,
    read: new Set(),
    assumed: new Set(),
    mistakes,
  };
  const weights = weightUnit ?? weightUnitOf(shared.units);
  const timePerWeight = timeUnitOf(weights ?? "");
  const isDrawing = hasOnlyLayout(graph, weights, shared);
  const nodes = graph.nodes.map((node) => {
    const read = new Attributes(node, shared);
    const coordinates = isDrawing ? undefined : coordinatesOf(read);
    const label = read.text("label", "name");
    const up = read.speed("hostbandwidthup", "bandwidthup");
    const down = read.speed("hostbandwidthdown", "bandwidthdown");
    read.rest("nodes");
    return { id: node.id, label, coordinates, up, down };
  });
  let zeros = 0;
  const edges = graph.edges.map((edge) => {
    const read = new Attributes(edge, shared);
    const { from, to, directed } = edge;
    const weight = weights === undefined ? undefined : read.weight();
    const written = read.latency();
    if (weight !== undefined && written === undefined) {
      shared.read.add(`weights in ${weights}`);
      if (weights !== "km") shared.assumed.add(`weights read as one-way latencies (assumed) in ${weights}`);
    }
    // Where the distance can tell, 0 between two sites is no value.
    const isUnknown = written === 0 && from !== to && [from, to].every((end) => nodes[end]?.coordinates);
    if (isUnknown) zeros++;
    const weighted =
      weight === undefined || timePerWeight === undefined ? undefined : Math.round(weight * timePerWeight);
    const latency = isUnknown ? weighted : (written ?? weighted);
    const [rate, loss] = [read.rate(), read.loss()];
    read.rest("edges");
    return { from, to, directed, latency, length: weights === "km" ? weight : undefined, rate, loss };
  });
  const remarks = [...unread].map(([kind, names]) => {
    const hint = '; "weightUnit: km" reads weight, distance or length as kilometres, and "weightUnit: ms" as a latency';
    const hasWeights = names.has("weight") || names.has("distance") || names.has("length");
    return `not read of ${kind}: ${[...names].sort().join(", ")}${hasWeights ? hint : ""}`;
  });
  if (zeros > 0)
    remarks.push(`${zeros} of ${edges.length} edges with a latency of 0: no value, so their lengths count`);
  if (shared.read.has(lossInPercent) && !shared.units.has("loss")) {
    remarks.push(`"loss" is taken for percent, as Mininet means it; "packet_loss" is a share of one`);
  }
  const hasUnknownWeights = weightNames.some((name) => unread.get("edges")?.has(name));
  return { nodes, edges, remarks, hasUnknownWeights, read: [...shared.read], assumed: [...shared.assumed] };
}

/** What the attributes of all elements are read with, and into. */
interface Shared {
  /** By plain name of the attribute that they are for. */
  readonly units: ReadonlyMap<string, string>;
  readonly isMininet: boolean;
  /** By kind of element. */
  readonly unread: Map<string, Set<string>>;
  readonly read: Set<string>;
  readonly assumed: Set<string>;
  readonly mistakes: Mistake[];
}

/** `delay_unit "us"` and `capacity_unit "Mbps"`, as FNSS writes them. */
function unitsIn(attributes: ReadonlyMap<string, string>): Map<string, string> {
  const units = [...attributes].filter(([name]) => /units?$/.test(plainName(name)));
  return new Map(units.map(([name, unit]) => [plainName(name).replace(/units?$/, ""), unit]));
}

function weightUnitOf(units: ReadonlyMap<string, string>): WeightUnit | undefined {
  const size = timeUnitOf(units.get("weight") ?? "");
  return (["ns", "us", "ms", "s"] as const).find((unit) => timeUnitOf(unit) === size);
}

/** Mininet's links have `bw`, and a `loss` in percent; no share of one that is 1 or more makes sense. */
function isMininet({ edges }: WrittenGraph): boolean {
  return edges.some(({ attributes }) => {
    const loss = numberIn(attributes.get("loss") ?? "");
    return loss >= 1 || (loss > 0 && numberIn(attributes.get("bw") ?? "") > 0);
  });
}

const lossInPercent = '"loss" in percent';

/** Attributes that do not describe the network. Other numeric ones that are not read get a remark. */
const descriptive =
  /^(?:id|key|internal|hyperedge|doubled|asn|population|type|country|state|url|visited|x|y|z|color|size|geocode.*|link.*|date.*|source|target|directed|label.*|name|pos.*|graphics.*|ipaddress.*|citycode|countrycode)$/;

class Attributes {
  readonly #element: WrittenElement;
  readonly #shared: Shared;
  readonly #units: ReadonlyMap<string, string>;
  /** By plain name: the name in the file, and the value. */
  readonly #values = new Map<string, readonly [name: string, text: string]>();
  readonly #read = new Set<string>();

  constructor(element: WrittenElement, shared: Shared) {
    this.#element = element;
    this.#shared = shared;
    this.#units = new Map([...shared.units, ...unitsIn(element.attributes)]);
    for (const [name, text] of element.attributes)
      if (!isMissingValue(text)) this.#values.set(plainName(name), [name, text]);
  }

  text(...names: readonly string[]): string | undefined {
    return this.#find(names)?.[1];
  }

  weight(): number | undefined {
    const found = this.#find(weightNames);
    if (found === undefined) return undefined;
    const value = numberIn(found[1]);
    return value >= 0 && value < 1e12 ? value : this.#wrong(found, "expected a number that is not negative");
  }

  degrees(limit: number, ...names: readonly string[]): number | undefined {
    const found = this.#find(names);
    if (found === undefined) return undefined;
    const value = numberIn(found[1]);
    return Math.abs(value) <= limit ? value : this.#wrong(found, `expected degrees from -${limit} to ${limit}`);
  }

  latency(): Duration | undefined {
    const found = this.#find(latencyNames);
    if (found === undefined) return undefined;
    const [name, text] = found;
    const stated = [plainName(name), "delay", "latency", "time", ""].map((each) => this.#units.get(each)).find(Boolean);
    const unit = unitIn(name) ?? (stated === undefined ? undefined : timeUnitOf(stated));
    const value = readLatency(text.replace(/^(\d+),(\d\d?)(?!\d)/, "$1.$2"), unit ?? millisecond);
    if (value === null) return undefined;
    if (value === undefined || value > maxLatency)
      return this.#wrong(found, "expected a latency in milliseconds, or with its unit");
    const isBare = /[\d.]$/.test(text);
    if (isBare && unit === undefined && stated !== undefined) {
      return this.#wrong([name, stated], `expected ns, us, ms or s as the unit of ${show(name)}`);
    }
    const isRoundTrip = directionIn(name) === "round-trip";
    const how = isBare
      ? `in ${unitName(unit ?? millisecond)}${unit === undefined ? " (assumed)" : ""}`
      : "with its unit";
    this.#shared.read.add(`${show(name)} ${isRoundTrip ? "as a round trip" : "one way"} ${how}`);
    const isStated = directionIn(name) !== undefined;
    const what = `${isRoundTrip ? "a round trip" : "one way"}${isStated ? "" : " (assumed)"}`;
    if (!isStated || (isBare && unit === undefined)) this.#shared.assumed.add(`${show(name)} read as ${what} ${how}`);
    return Math.round(isRoundTrip ? value / 2 : value);
  }

  loss(): number | undefined {
    const found = this.#find(["packetloss", "loss", "lossrate", "packetlossrate", "plr"]);
    if (found === undefined) return undefined;
    const [name, text] = found;
    const unit = this.#units.get(plainName(name)) ?? this.#units.get("loss");
    const isPercent = unit === undefined && name === "loss" && this.#shared.isMininet;
    const loss = readLoss(text, `${name} ${unit ?? ""}`, isPercent);
    if (loss === undefined) return this.#wrong(found, 'expected a share from 0 to 1, or a percentage such as "5 %"');
    this.#shared.read.add(`${show(name)} ${loss.reading}`);
    return loss.share;
  }

  rate(): number | undefined {
    const zoo = {
      raw: this.text("linkspeedraw"),
      speed: this.text("linkspeed"),
      units: this.text("linkspeedunits"),
      label: this.text("linklabel"),
    };
    return readLinkSpeed(zoo) ?? this.speed("bandwidth", "capacity", "bw");
  }

  /** A speed with its unit: without one it may be anything from bits to gigabytes. */
  speed(...names: readonly string[]): number | undefined {
    const plain = names.find((each) => this.#values.has(each));
    const [name, text] = this.#values.get(plain ?? "") ?? [];
    if (plain === undefined || name === undefined || text === undefined) return undefined;
    const isBare = !Number.isNaN(numberIn(text));
    const stated = [plain, "bandwidth", "capacity"].map((each) => this.#units.get(each)).find(Boolean);
    const unit = speedUnitIn(name) ?? stated;
    if (isBare && unit === undefined) return undefined;
    const speed = readSpeed(isBare ? `${numberIn(text)} ${unit}` : text);
    if (speed === undefined) return undefined;
    this.#read.add(plain);
    this.#shared.read.add(`${show(name)} ${isBare ? `in ${unit}` : "with its unit"}`);
    return speed;
  }

  /** Tracks which attributes have not been read. */
  rest(kind: "nodes" | "edges"): void {
    for (const [plain, [name, text]] of this.#values) {
      if (this.#read.has(plain) || descriptive.test(plain) || !/^[+-]?\.?\d/.test(text)) continue;
      this.#shared.unread.getOrInsert(kind, new Set()).add(name);
    }
  }

  #find(names: readonly string[]): readonly [name: string, text: string] | undefined {
    const name = names.find((each) => this.#values.has(each));
    if (name === undefined) return undefined;
    this.#read.add(name);
    return this.#values.get(name);
  }

  #wrong([name, text]: readonly [string, string], expected: string): undefined {
    this.#shared.mistakes.push({ place: this.#element.placeOf(name), problem: `${expected}, found ${show(text)}` });
  }
}

const latencyNames = [
  ...["latency", "delay", "propagationdelay", "linkdelay", "rtt", "roundtrip", "roundtriptime", "linklatency"],
  ...["onewaylatency", "onewaydelay", "avglatency", "avgdelay", "avgrtt", "latencyavg", "rttavg", "meanrtt"],
];

const speedUnit = /^[kmgt]?(?:bps|bits?)$/;

/** `Packet_Loss` and `packetloss`, `latency_ms` and `latency` are one. */
function plainName(name: string): string {
  const isUnit = (word: string) =>
    timeUnitOf(word) !== undefined || speedUnit.test(word) || /^(?:%|pct|percent)$/.test(word);
  const words = headingWords(name).split(" ");
  return words.filter((word, index) => index === 0 || !isUnit(word)).join("");
}

function numberIn(text: string): number {
  return /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text) ? Number(text) : Number.NaN;
}

/** Texts that stand for a missing value. */
export function isMissingValue(text: string): boolean {
  return /^(?:|none|nan|null)$/i.test(text);
}

const weightNames = ["weight", "distance", "length", "dist"];

function coordinatesOf(node: Attributes): DescribedNode["coordinates"] {
  const latitude = node.degrees(90, "latitude", "lat");
  const longitude = node.degrees(180, "longitude", "lon", "long", "lng");
  return latitude === undefined || longitude === undefined ? undefined : { latitude, longitude };
}

/** Whether the coordinates are not degrees, and no edge needs them. Some files keep positions in a drawing there. */
function hasOnlyLayout({ nodes, edges }: WrittenGraph, weights: WeightUnit | undefined, shared: Shared): boolean {
  const trial: Shared = { ...shared, read: new Set(), mistakes: [] };
  for (const node of nodes) coordinatesOf(new Attributes(node, trial));
  const hasLength = (edge: WrittenElement) => {
    const read = new Attributes(edge, trial);
    return (read.latency() ?? (weights && read.weight())) !== undefined;
  };
  return trial.mistakes.length > 0 && edges.length > 0 && edges.every(hasLength);
}
