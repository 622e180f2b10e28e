import type { ConfigEntry } from "./entry.ts";
import { isRelease } from "./installations.ts";
import { namedIn, productNamed, shortName } from "./product.ts";
import type { Reading } from "./reading.ts";
import type { ProductName } from "./recognise.ts";

/** The newest major versions whose rings and defaults are known. */
const knownMajors: Readonly<Record<ProductName, number>> = { mimir: 3, loki: 3, tempo: 3, cortex: 1, consul: 1 };

const chartVersion =
  /^(?:version|spec\.(?:chart\.spec\.)?version|spec\.(?:template\.spec\.)?sources?(?:\.\d+)?\.targetRevision)$/;
const imageVersion =
  /(?:^|\b(?:values\w*|global|server|ingester|liveStore|mimir|loki|tempo|cortex|distributed)\.)image(?:\.tag)?$|\btempo\.tag$/;

interface Pinned {
  readonly entry: ConfigEntry;
  readonly version: string;
}

/** Only current defaults are known, so a pinned version is listed. A chart's decides its pods and heartbeats. */
export function listVersions(product: ProductName | "dskit", reading: Reading): void {
  const { findings } = reading;
  const reason = (version: string) =>
    product === "tempo"
      ? `version ${version} only decides between the rings of Tempo 2 and 3; the defaults are those of 2026`
      : `version ${version} is not applied; the defaults are those of 2026`;
  for (const { entry, version } of pinnedCharts(reading)) {
    findings.skip(entry, reason(version));
    findings.guess(
      "version",
      `version ${version} of the chart has today's pods and heartbeats; import the output of \`helm template\` to be exact`,
    );
  }
  for (const { entry, version } of pinnedImages(reading))
    findings.skip({ ...entry, name: entry.name.endsWith("tag") ? entry.name : "image" }, reason(version));
  if (product === "dskit") return;
  const [major = 0, known] = [imageMajor(reading), knownMajors[product]];
  if (major > known)
    findings.guess("version", `version ${major} gossips like version ${known}, the newest that this importer knows`);
}

/** The highest major version among the product's images; undefined if no tag states one. */
export function imageMajor(reading: Reading): number | undefined {
  // Exporters and canaries are named after the product, but have versions of their own.
  const isOfProduct = ({ entry }: Pinned) =>
    entry.name.endsWith("tag") ||
    reading.workloads.some(({ image }) => image === entry) ||
    productNamed(shortName(entry.value)) !== undefined;
  return highestMajor(pinnedImages(reading).filter(isOfProduct));
}

export function chartMajor(reading: Reading): number | undefined {
  return highestMajor(pinnedCharts(reading));
}

/** Weekly builds (`r345`), dates and commit hashes have none. */
function highestMajor(pins: readonly Pinned[]): number | undefined {
  const majors = pins.flatMap(({ version }) => /^[v^~=]?(\d{1,2})(?:[.-]|$)/.exec(version)?.[1] ?? []).map(Number);
  return majors.sort((a, b) => b - a)[0];
}

function pinnedCharts({ documents, findings }: Reading): Pinned[] {
  return documents
    .filter(isRelease)
    .flat()
    .filter((entry) => chartVersion.test(entry.path.join(".")) && /\d/.test(entry.value ?? "") && !findings.has(entry))
    .map((entry) => ({ entry, version: entry.value ?? "" }));
}

function pinnedImages({ documents, workloads }: Reading): Pinned[] {
  const tags = documents
    .flat()
    .filter(({ name, value }) => imageVersion.test(name) && (name.endsWith("tag") || namedIn(value ?? "").length > 0));
  return [...workloads.flatMap(({ image }) => image ?? []), ...tags].flatMap((entry) => {
    const [, version] = /(?:^|:-?)([a-z]?\d[\w.-]*)\}?(?:@.*)?$/.exec(entry.value ?? "") ?? [];
    return version === undefined ? [] : { entry, version };
  });
}
