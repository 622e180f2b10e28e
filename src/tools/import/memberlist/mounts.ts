import { type ConfigurationDocument, kindOf, mayMatch, namespaceOf, objectName } from "./documents.ts";
import { type ConfigEntry, valuesAt } from "./entry.ts";
import { productsIn } from "./product.ts";

const baseName = (path: string) => path.replace(/.*[/\\]/, "");

export const holdsFiles = (document: ConfigurationDocument): boolean =>
  /^(?:ConfigMap|Secret)$/.test(kindOf(document) ?? "");

/** The ConfigMaps, Secrets and files that a workload mounts, or that a release takes values from. */
export function mountedBy(
  owner: ConfigurationDocument,
  documents: readonly ConfigurationDocument[],
): ConfigurationDocument[] {
  const names = valuesAt(
    owner,
    /\bvolumes\b.*\.(?:configMap\.name|secret\.(?:secretName|name))$|\bvaluesFrom\.\d+\.name$/,
  );
  const namespace = namespaceOf(owner);
  const objects =
    names.length === 0
      ? []
      : documents.filter(
          (one) => holdsFiles(one) && names.includes(objectName(one)) && mayMatch(namespaceOf(one), namespace),
        );
  const files = valuesAt(owner, /\bvolumes\.bind$|\bvalueFiles\.\d+$|^valuesFile$|^values\.\d+$/).flatMap((source) =>
    filesAt(
      source.replace(/:\/.*/, ""),
      owner[0]?.file ?? "",
      documents.filter((one) => kindOf(one) === undefined),
    ),
  );
  return [...new Set([...objects, ...files])];
}

/** The file at a path, or those in a folder. Files may have been copied out of their folders, so their names count too. */
function filesAt(path: string, relativeTo: string, files: readonly ConfigurationDocument[]): ConfigurationDocument[] {
  const wanted = normalized(`${relativeTo}/../${path}`);
  const exact = files.filter(([entry]) => entry && normalized(entry.file).startsWith(wanted));
  return exact.length > 0 ? exact : files.filter(([entry]) => entry && baseName(entry.file) === baseName(path));
}

/** Each step ends in a slash. */
function normalized(path: string): string {
  const steps: string[] = [];
  for (const step of path.split(/[/\\]/)) {
    if (step === ".." && steps.length > 0 && steps.at(-1) !== "../") steps.pop();
    else if (step !== "." && step !== "") steps.push(`${step}/`);
  }
  return steps.join("");
}

/** The file that `-config.file` names, or else all that configure a product. */
export function configsAmong(
  mounts: readonly ConfigurationDocument[],
  flags: readonly ConfigEntry[],
): ConfigurationDocument[] {
  const wanted = flags.flatMap(({ name, value }) => (name === "-config.file" ? baseName(value ?? "") : []));
  const named = mounts
    .map((mount) => {
      const isObject = holdsFiles(mount);
      return mount.filter(({ file, path }) => wanted.includes(isObject ? (path[1] ?? "") : baseName(file)));
    })
    .filter(({ length }) => length > 0);
  return named.length > 0
    ? named
    : mounts.filter((mount) => productsIn(mount).size > 0 || valuesAt(mount, /\bkvstore\.store$/).length > 0);
}
