import { snakeCase } from "../entry.ts";
import type { Reading, ReadProduct } from "../reading.ts";
import { chartMajor, imageMajor } from "../versions.ts";
import { dskitProducts, tempo3 } from "./products.ts";
import { readDskit } from "./read.ts";

const removedIn3 = ["ingester", "compactor", "scalable_single_binary"];
const replacements = ["live_store", "block_builder", "backend_worker", "backend_scheduler", "ingest"];

/** Reads Tempo 2 or 3, as the image says, or else the chart's version, or else the components. */
export function readTempo(reading: Reading): ReadProduct {
  const { documents, findings } = reading;
  const uses = (component: string) => usesComponent(component, reading);
  // The last releases of Tempo 2 can run the new components beside the old ones.
  const implied = removedIn3.some(uses) ? 2 : replacements.some(uses) ? 3 : undefined;
  const pinned = imageMajor(reading) ?? chartMajor(reading);
  const isTempo3 = (pinned ?? implied ?? 2) >= 3;
  const read = readDskit(isTempo3 ? tempo3 : dskitProducts.tempo, reading);
  for (const entry of isTempo3 ? documents.flat() : []) {
    const [component = "", key] = entry.path.slice(-2);
    if (key === "replicas" && removedIn3.includes(component)) findings.skip(entry, `Tempo 3 has no ${component}`);
  }
  if (pinned === undefined && implied === undefined)
    findings.guess("version", "Tempo 2, since the files name no version; for Tempo 3, add the image's tag");
  return read;
}

/** Whether a workload runs it or, without workloads, the files configure it and do not switch it off. */
function usesComponent(component: string, { documents, workloads }: Reading): boolean {
  const entries = documents.flat();
  const targets = [...workloads.flatMap(({ flags }) => flags), ...entries]
    .filter(({ name }) => /(?:^-?|\.)target$/.test(name))
    .flatMap(({ value }) => (value ?? "").split(",").map(snakeCase));
  if (targets.some((target) => removedIn3.includes(target) || replacements.includes(target)))
    return targets.includes(component);
  const own = entries.filter(({ path }) => path.some((step) => snakeCase(step) === component));
  const off = new RegExp(`\\b${component}\\.(?:enabled=false|replicas=0)$`);
  return own.length > 0 && !own.some(({ name, value }) => off.test(`${snakeCase(name)}=${value}`));
}
