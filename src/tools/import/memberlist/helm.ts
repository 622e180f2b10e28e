import { type ConfigurationDocument, kindOf, objectName } from "./documents.ts";
import { type ConfigEntry, lookUp, under } from "./entry.ts";
import { mountedBy } from "./mounts.ts";
import { chartNameOf, namedIn, productNamed, sectionOf, wrapperDepth } from "./product.ts";
import type { Reading } from "./reading.ts";

const componentKey =
  /^(?:replicas|resources|persisten\w+|zoneAwareReplication|extra(?:Args|Env|Config)|(?:a|kedaA)utoscaling|gossipEncryption)$/;

/** A chart's values, wherever each file nests them: in an umbrella chart, a HelmRelease or an Argo CD application. */
export function chartValues({ documents, findings }: Reading, isComponent: (key: string) => boolean): ConfigEntry[] {
  const hasOwnObjects = documents.some((document) => kindOf(document) && showsProduct(document));
  // A release's own values override those that it refers to.
  const referenced = documents.flatMap((document) => mountedBy(document, documents));
  return [...new Set([...referenced, ...documents])].flatMap((document) => {
    const root = rootOf(document, isComponent);
    if (root === undefined) return kindOf(document) === undefined ? document : [];
    const kind = lookUp(document, "kind");
    if (kind && hasOwnObjects && !showsProduct(document) && !referenced.includes(document)) {
      findings.skip(
        { ...kind, name: `${kind.value} ${objectName(document)}` },
        "these values seem to be another chart's",
      );
      return [];
    }
    // Helm passes an umbrella chart's `global` on to its subcharts.
    const inherited = root.length === 0 ? [] : document.filter(({ path }) => path[0] === "global");
    return [...under(document, root), ...inherited];
  });
}

function showsProduct(document: ConfigurationDocument): boolean {
  return namedIn(objectName(document)).length > 0 || document.some((entry) => chartNameOf(entry) ?? sectionOf(entry));
}

/** Where the values begin, by the most reliable sign that the document has. */
function rootOf(document: ConfigurationDocument, isComponent: (key: string) => boolean): string[] | undefined {
  const shallowest = (depthOf: (entry: ConfigEntry) => number) =>
    document
      .filter((entry) => depthOf(entry) >= 0)
      .map((entry) => entry.path.slice(0, depthOf(entry)))
      .sort((a, b) => a.length - b.length)[0];
  const above = (isParent: (key: string) => unknown, child: RegExp) =>
    shallowest(({ path }) => path.findIndex((step, at) => child.test(path[at + 1] ?? "") && isParent(step)));
  const isOwn = document.some((entry) => chartNameOf(entry) ?? sectionOf(entry));
  return (
    above(isComponent, componentKey) ??
    above(productNamed, /^structuredConfig$/) ??
    shallowest(({ path }) => {
      const at = wrapperDepth(path);
      const [key = "", next] = path.slice(at);
      return productNamed(key) && (key === next || /(?:distributed|stack)$/.test(key)) ? at + 1 : -1;
    }) ??
    shallowest(({ path }) => {
      const at = wrapperDepth(path);
      return isOwn && path.slice(0, at).some((step) => step.startsWith("values")) ? at : -1;
    }) ??
    above((key) => key === "global", componentKey)
  );
}
