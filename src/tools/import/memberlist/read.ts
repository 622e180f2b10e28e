import { type ConfiguredProgram, consulProgram, dskitProgram } from "../../../protocols/memberlist/programs.ts";
import { chooseCluster } from "./clusters.ts";
import {
  ConfigurationError,
  type ConfigurationText,
  type ReadConfiguration,
  type ReadOptions,
} from "./configuration.ts";
import { readConsul } from "./consul.ts";
import { type ConfigurationDocument, documentsOf } from "./documents.ts";
import { dskitProducts } from "./dskit/products.ts";
import { readDskit } from "./dskit/read.ts";
import { readTempo } from "./dskit/tempo.ts";
import { type ConfigEntry, formatPlace } from "./entry.ts";
import { Findings } from "./findings.ts";
import { mountedBy } from "./mounts.ts";
import { chooseProduct } from "./product.ts";
import type { Reading } from "./reading.ts";
import type { Setting } from "./settings.ts";
import { listVersions } from "./versions.ts";
import { flagsIn } from "./workloads.ts";

/** Reads the configuration files, Helm values or manifests of Consul, or of one program built on dskit. */
export function readMemberlistConfiguration(
  files: readonly ConfigurationText[],
  options: ReadOptions,
): ReadConfiguration {
  const findings = new Findings();
  const parsed = documentsOf(files, findings);
  const prose = parsed.flat().find(({ path, value }) => path.length === 0 && value !== null);
  if (prose !== undefined)
    throw new ConfigurationError(prose, "expected settings in YAML, JSON or HCL, found plain text");
  const cluster = chooseCluster(parsed, options, findings);
  const { product, documents } = chooseProduct(cluster, options.product, findings);
  const reading = { documents, workloads: cluster.workloads, nodes: options.nodes, findings };
  noteUnread(reading);
  const program = product === "consul" ? consulProgram : dskitProgram;
  const { related, ...read } =
    product === "consul"
      ? readConsul(reading)
      : product === "tempo"
        ? readTempo(reading)
        : readDskit(dskitProducts[product], reading);
  listVersions(product, reading);
  if (cluster.workloads.some(({ isCompose }) => isCompose))
    findings.guess("zones", "the services run in several zones, although Compose puts them on one host");
  const unread = related.filter((setting) => !findings.has(setting));
  listUnused(unread, program, options, findings);
  const others = documents.flat().filter((entry) => entry.value !== null && !findings.has(entry));
  const unrelated = others.filter((entry) => !listStray(entry, findings)).length;
  findings.assumed.add(`whatever the files leave unset has the default of a current ${read.program}`);
  return {
    ...read,
    preset: program.preset,
    defaults: read.defaults.filter(({ option }) => !read.settings.some((setting) => setting.option === option)),
    unused: findings.unused(),
    unrelated,
    assumed: [...findings.assumed],
    guessed: [...findings.guessed],
  };
}

/** Looking for a near name is slow, and a file with more unknown keys than this has another problem. */
const maxSuggestions = 100;

function listUnused(
  settings: readonly Setting[],
  program: ConfiguredProgram,
  { nearestName }: ReadOptions,
  findings: Findings,
): void {
  const lastStep = (key: string) => key.slice(key.lastIndexOf(".") + 1);
  const known = [...Object.keys(program.options).map(lastStep), "join_members"];
  for (const [index, setting] of settings.entries()) {
    const { key } = setting;
    const reason =
      key === "target" || Object.hasOwn(program.options, key)
        ? "no imported node has it"
        : program.reasons.find(([names]) => names.test(key))?.[1];
    const meant = reason === undefined && index < maxSuggestions ? nearestName(lastStep(key), known) : undefined;
    findings.skip(setting, reason ?? `unknown setting${meant === undefined ? "" : `; did you mean ${meant}?`}`);
  }
}

/** Lists what mentions gossip in a place where no reader looks; false if the entry is about something else. */
function listStray(entry: ConfigEntry, findings: Findings): boolean {
  const isAboutGossip = (name: string) =>
    /gossip|memberlist|heartbeat.period|num.tokens|partition.ring|ha.tracker/i.test(name);
  // Labels are not settings, and the readers have looked at the charts' two switches.
  if (entry.path.some((step) => /^(?:metadata|selector|gossipEncryption|joinMemberlist)$/.test(step))) return false;
  const at = entry.path.findLastIndex((step) => /^(?:extraArgs|args|command)$/.test(step));
  const places = at < 0 ? [entry] : flagsIn([{ ...entry, path: entry.path.slice(at + 1) }]);
  const strays = places.filter(({ name }) => isAboutGossip(name));
  for (const stray of strays)
    findings.skip(stray, at < 0 ? "the model has no such setting" : "no imported node has this flag");
  return strays.length > 0;
}

/** Records what the files leave to other files or tools, since that may change the pods. */
function noteUnread({ documents, findings }: Reading): void {
  const at = (document: ConfigurationDocument, keys: RegExp) =>
    document.filter(({ name, value }) => value !== null && keys.test(name));
  for (const document of documents) {
    const references = at(document, /\.(?:valuesFrom\.name|valueFiles|valuesFile)$/);
    if (references[0] && mountedBy(document, documents).length < references.length)
      findings.guess(
        "chart defaults",
        `values in other files count only if you import them too (${formatPlace(references[0])})`,
      );
    const [included] = at(document, /^include(?:\.path)?$|^services\..*\.extends\.file$/);
    if (included !== undefined)
      findings.guess("size", `other Compose files count only if you import them too (${formatPlace(included)})`);
    const [patch] = at(document, /^(?:replicas\.count|patches(?:Json6902|StrategicMerge)?)\b/);
    if (patch !== undefined)
      findings.guess(
        "size",
        `Kustomize changes nothing (${formatPlace(patch)}); import the output of \`kustomize build\` to be exact`,
      );
  }
}
