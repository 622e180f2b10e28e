import type { Command } from "../../cli/command.ts";
import { readCount } from "../../cli/option-values.ts";
import { UserError } from "../../kernel/user-error.ts";
import { productNames } from "./memberlist/configuration.ts";

/** `import`: makes a scenario of a real cluster. */
export const importCommand: Command = {
  usage: "import [files..]",
  summary: "Write a scenario from the gossip state of a real cluster",
  positional: {
    name: "files",
    describe:
      "Responses from /_status/gossip/local and /_status/nodes, debug zips (packed or not), output of debug gossip-values, logs, packet captures; or the configuration, Helm values, manifests or Compose file of Mimir, Loki, Tempo, Cortex or Consul",
  },
  options: {
    out: { type: "string", describe: 'Where to write the scenario (default "cluster.yaml")' },
    rtt: {
      type: "string",
      describe: "Table of round-trip times between the cluster's sites, to use instead of assumed ones",
    },
    as: { type: "string", describe: `The product, where the files do not show it: ${productNames.join(", ")}` },
    cluster: { type: "string", describe: "Which gossip cluster, where the files have several" },
    nodes: { type: "string", describe: "How many ingesters, or Consul agents, instead of what the files say" },
    show: { type: "boolean", describe: "Only print what is in the files, with all values decoded" },
    json: { type: "boolean", describe: "The same as JSON" },
    force: { type: "boolean", describe: "Overwrite an existing scenario" },
  },
  examples: [
    ["import gossip.json", "write cluster.yaml, a scenario of that cluster"],
    ["import debug.zip --rtt matrix.csv --out prod.yaml", "the same from a support bundle, with measured latencies"],
    ["import values.yaml", "the deployment that these Helm values describe"],
    ["import consul.d --nodes 200", "200 agents with this configuration"],
    ["import gossip.json --show", "print nodes, connections and the value of every info"],
  ],
  prepare: (given) => {
    const files = given.list("files");
    if (files.length === 0) {
      throw new UserError("import: expected at least one file, such as the answer of a node to /_status/gossip/local");
    }
    const [json, show] = [given.flag("json"), given.flag("show")];
    const product = given.text("as")?.toLowerCase() ?? null;
    if (product !== null && !productNames.some((name) => name === product))
      throw new UserError(`--as: expected one of ${productNames.join(", ")}; found ${JSON.stringify(product)}`);
    const request = {
      product,
      cluster: given.text("cluster") ?? null,
      nodes: readCount(given, "nodes", "nodes", 1),
      files,
      what: json ? ("json" as const) : show ? ("text" as const) : ("scenario" as const),
      out: given.text("out") ?? "cluster.yaml",
      rtt: given.text("rtt") ?? null,
      force: given.flag("force"),
    };
    return async (io) => (await import("./import-cluster.ts")).importCluster(request, io);
  },
};
