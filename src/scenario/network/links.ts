import type * as z from "zod";
import { assertDefined } from "../../kernel/assert.ts";
import type { Duration } from "../../kernel/time.ts";
import { hasKey, isMapping, listOf, mapping, oneOf, positiveDuration, rate, share, text } from "../fields.ts";
import type { ReadFileAt } from "../named-file.ts";
import { suggestion } from "../nearest-name.ts";
import type { Problems } from "../problems.ts";
import { indexOfName } from "../spelling.ts";
import { type FieldPath, show } from "../written.ts";
import { jitterSchema, resolveJitter } from "./jitter.ts";
import { endOfSite, type Linked, linkEndNames, type Regional, regionOfSite, sitesOfEnd } from "./regions.ts";
import type { LinkLimit } from "./settings.ts";

const siteName = () => text("the name of a site");

const limits = {
  latency: positiveDuration().exactOptional().describe("Mean one-way latency."),
  jitter: jitterSchema.exactOptional().describe("Overrides the network's jitter."),
  rate: rate().exactOptional().describe("Capacity in each direction, shared by all connections over the link."),
  loss: share().exactOptional().describe("Overrides `network.loss`."),
};

const linkSchema = oneOf(
  {
    both: mapping({
      between: listOf(siteName(), "a list of two sites", 2).describe("Two sites; applies in both directions."),
      ...limits,
    }),
    one: mapping({
      from: siteName().describe("Sending site, for one direction only."),
      to: siteName().describe("Receiving site; the same as `from` for traffic within the site."),
      ...limits,
    }),
  },
  (value) => {
    if (hasKey(value, "between")) return "both";
    if (isMapping(value)) return "one";
    return { expected: "a link such as { between: [west, east], rate: 10 Mbit/s }" };
  },
);

/** `network.links`. */
export const linksSchema = listOf(linkSchema, "a list of links");

type Declared = z.output<typeof linksSchema>;

/** What a scenario says of one direction of a link; null: nothing is said of its latency. */
export interface DescribedLink extends LinkLimit {
  readonly latency: Duration | null;
}

/** One entry for each direction. */
export function resolveLinks(
  declared: Declared,
  { network, readFileAt, problems }: { network: Linked; readFileAt: ReadFileAt; problems: Problems },
): DescribedLink[] {
  const sites = linkEndNames(network);
  const seen = new Set<string>();
  return declared.flatMap((link, index) => {
    const path: FieldPath = ["network", "links", index];
    const { latency = null, rate = null, loss = null } = link;
    const jitter =
      link.jitter === undefined ? undefined : resolveJitter(link.jitter, [...path, "jitter"], { readFileAt, problems });
    if (latency === null && jitter === undefined && rate === null && loss === null)
      problems.add(path, 'expected a "latency", "jitter", "rate" or "loss": what is this link like?');
    const find = (name: string, at: FieldPath) => {
      const site = indexOfName(sites, name);
      if (site < 0) problems.add([...path, ...at], `no site is called ${show(name)}${suggestion(name, sites)}`);
      return site;
    };
    const directions: Direction[] =
      "between" in link
        ? bothDirections(link.between, path, find, problems)
        : [{ from: find(link.from, ["from"]), to: find(link.to, ["to"]) }];
    return directions.flatMap(({ from, to }, index): DescribedLink[] => {
      const words = `from ${sites[from]} to ${sites[to]}`;
      if (seen.has(words)) problems.add(path, `duplicate link ${words}`);
      seen.add(words);
      // Where there is no link at all, one message says so.
      const problem = whyNoLink(network, from, to);
      if (problem !== null && (index === 0 || whyNoLink(network, to, from) === null)) problems.add(path, problem);
      const links = amongZones(network, { from, to, latency, rate, loss, ...(jitter === undefined ? {} : { jitter }) });
      // The latency within a region is that between its zones.
      return links.map((each) => (each.from === each.to && each.from !== from ? { ...each, latency: null } : each));
    });
  });
}

/** Indices into `linkEndNames`; -1 after a problem. */
interface Direction {
  readonly from: number;
  readonly to: number;
}

function bothDirections(
  names: readonly string[],
  path: FieldPath,
  find: (name: string, at: FieldPath) => number,
  problems: Problems,
): Direction[] {
  if (names.length > 2) problems.add([...path, "between"], `expected two sites, found ${names.length}`);
  const endAt = (index: number) => find(assertDefined(names[index]), ["between", index]);
  const [a, b] = [endAt(0), endAt(1)];
  if (a === b && a >= 0) {
    problems.add([...path, "between"], 'expected two different sites; inside one, write "from" and "to"');
    return [];
  }
  return [
    { from: a, to: b },
    { from: b, to: a },
  ];
}

/** Why there is no link between two of the `linkEndNames`; null if there is one, or if an end is unknown (-1). */
export function whyNoLink(network: Linked, from: number, to: number): string | null {
  if (from < 0 || to < 0) return null;
  const [names, { links, regions }] = [linkEndNames(network), network];
  const missing = `there is no link from ${names[from]} to ${names[to]}`;
  const [a = 0, b = 0] = [from, to].map((end) => regionOfSite(network, sitesOfEnd(network, end)[0] ?? 0));
  if (regions !== undefined && a === b) return (a === from) === (b === to) ? null : missing;
  if (a !== from || b !== to) return `${missing}; zones share their regions' link, from ${names[a]} to ${names[b]}`;
  return links === null || links.some((link) => link.from === from && link.to === to) ? null : missing;
}

/** A link from a region to itself stands for all pairs of its zones. */
export function amongZones<One extends Direction>(network: Regional, link: One): One[] {
  if (link.from !== link.to || link.from < 0 || link.from >= endOfSite(network, 0)) return [link];
  const ends = sitesOfEnd(network, link.from).map((site) => endOfSite(network, site));
  return ends.flatMap((from) => ends.map((to) => ({ ...link, from, to })));
}
