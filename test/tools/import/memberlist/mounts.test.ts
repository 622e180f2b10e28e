import { expect, test } from "vitest";
import { namespaceOf } from "../../../../src/tools/import/memberlist/documents.ts";
import { entryAt } from "../../../../src/tools/import/memberlist/entry.ts";
import { mountedBy } from "../../../../src/tools/import/memberlist/mounts.ts";

const object = (kind: string, name: string, namespace: string, fields = {}) =>
  Object.entries({ kind, "metadata.name": name, "metadata.namespace": namespace, ...fields }).map(([path, value]) =>
    entryAt({ file: "all.yaml", line: 1 }, path.split("."), value),
  );

test.each([
  ["prod", ["prod", undefined]],
  ["staging", ["staging", undefined]],
  ["", ["prod", "staging", undefined]],
])("a pod in the namespace '%s' mounts the ConfigMaps of %j", (namespace, expected) => {
  const pod = object("Pod", "a", namespace, { "spec.volumes.0.configMap.name": "config" });
  const named = ["prod", "staging", ""].map((one) => object("ConfigMap", "config", one));
  const others = [object("ConfigMap", "other", namespace), object("Service", "config", namespace)];
  expect(mountedBy(pod, [pod, ...named, ...others]).map(namespaceOf)).toEqual(expected);
});
