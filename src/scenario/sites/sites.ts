import type { Duration } from "../../kernel/time.ts";
import { defaults } from "../defaults.ts";
import type { ReadFileAt, ScenarioFile } from "../named-file.ts";
import { readGraphAt } from "../overlay/file/overlay-file.ts";
import { ownNetwork } from "../overlay/file/weights.ts";
import type { Problems } from "../problems.ts";
import { ScenarioError } from "../scenario-error.ts";
import { show } from "../written.ts";
import { generatedSites } from "./generated-sites.ts";
import { graphSites, parseGraphFile } from "./graph-file-sites.ts";
import { maxSites } from "./graph-sites.ts";
import { parseLatencyTable } from "./latency-table.ts";
import type { DeclaredSites } from "./schema.ts";
import type { Sites } from "./settings.ts";
import { checkName } from "./site-names.ts";

const path = ["network", "sites"];

/** The sites and the latencies between them, from the scenario itself or from the file it names. */
export function resolveSites(declared: DeclaredSites, readFileAt: ReadFileAt, problems: Problems): Sites {
  const sites = sitesOf(declared, readFileAt, problems);
  const source = (["rtt", "table"] as const).find((key) => key in declared) ?? "names";
  for (const name of sites.names) checkName(name, [...path, source], problems);
  problems.throwIfAny();
  return sites;
}

function sitesOf(declared: DeclaredSites, readFileAt: ReadFileAt, problems: Problems): Sites {
  if ("generate" in declared) return { ...generatedSites(declared, problems), naming: "invented" };
  if ("graphml" in declared) {
    const source = readFileAt([...path, "graphml"]);
    return fromFile(source, graphSites(source.file, parseGraphFile(source.file, source.text), declared));
  }
  if ("graph" in declared) {
    const graph = readGraphAt(path, "graph", declared, undefined, readFileAt, problems);
    const { sites } = ownNetwork(graph);
    return fromFile(graph.source, { ...sites, remarks: [...graph.graph.remarks, ...sites.remarks] });
  }
  if ("rtt" in declared) {
    const source = readFileAt([...path, "rtt"]);
    return fromFile(source, { ...parseLatencyTable(source.file, source.text, declared), links: null });
  }
  if ("table" in declared) return { ...writtenTable(declared, problems), links: null };
  return inlineSites(declared, problems);
}

function fromFile({ file, name }: ScenarioFile, sites: Sites): Sites {
  const assumed = sites.assumed === undefined ? [] : [`${name}: ${sites.assumed}`];
  return { ...sites, file, remarks: [...sites.remarks, ...assumed] };
}

/** A mistake in the table is reported with its line in the table. */
function writtenTable(declared: Extract<DeclaredSites, { table: unknown }>, problems: Problems): Omit<Sites, "links"> {
  try {
    return parseLatencyTable("the table", declared.table, declared);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    for (const line of error.lines) problems.add([...path, "table"], line);
    problems.throwIfAny();
    throw error;
  }
}

function inlineSites(
  { names = [defaults.siteName], latency, within }: { names?: string[]; latency: Duration; within?: Duration },
  problems: Problems,
): Sites {
  if (names.length > maxSites) {
    problems.add([...path, "names"], `expected at most ${maxSites} sites, found ${names.length}`);
  }
  problems.throwIfAny();
  for (const [index, name] of names.entries()) {
    if (names.indexOf(name) < index) {
      problems.add([...path, "names", index], `duplicate site ${show(name)}`);
    }
  }
  if (within !== undefined && names.length === 1) {
    problems.add([...path, "within"], 'with one site there is one latency; write "latency" alone, or several "names"');
  }
  const between = names.flatMap((from) => names.map((to) => (from === to ? (within ?? latency) : latency)));
  return { names, latency: between, links: null, remarks: [] };
}
