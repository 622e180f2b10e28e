import { sumBy } from "../../../kernel/sum.ts";
import { consulProgram } from "../../../protocols/memberlist/programs.ts";
import { addressesIn, areFixed } from "./addresses.ts";
import { ConfigurationError, type DeployedGroup } from "./configuration.ts";
import { type ConfigEntry, formatPlace, lookUp, refuse, snakeCase } from "./entry.ts";
import type { Findings } from "./findings.ts";
import { hclEntries } from "./hcl.ts";
import { chartValues } from "./helm.ts";
import { chartNameOf } from "./product.ts";
import {
  addressDefaults,
  assumedZones,
  defaultNodes,
  defaultSeeds,
  type Reading,
  type ReadProduct,
} from "./reading.ts";
import { readConfiguredOptions, type Setting, Settings } from "./settings.ts";
import { replicaCount } from "./values.ts";

/** The length of a typical node name, such as `ip-10-0-12-123`. */
const nameBytes = 14;

const agentKey =
  /(?:^|\.)(gossip_[lw]an\b.*|(?:serf_|encrypt_|retry_(?:join|interval|max)|start_join|reconnect_|rejoin|leave_on|skip_leave)\w*|encrypt|join|node_name|segments?)$/;

/** The LAN pool of one data centre. */
export function readConsul(reading: Reading): ReadProduct {
  const { documents, workloads, findings } = reading;
  const values = chartValues(reading, (key) => key === "server" || key === "client");
  const related = consulSettings([...documents.flat(), ...workloads.flatMap(({ flags }) => flags)]);
  const environment = new Map(workloads.flatMap(({ environment }) => [...environment]));
  const settings = new Settings(related, environment, findings);
  const isChart =
    workloads.length === 0 &&
    (documents.flat().some(chartNameOf) ||
      values.some(({ path }) => /^(?:global\.|(?:server|client)\.(?:enabled|replicas))/.test(path.join("."))));
  const agents = agentsOf(isChart ? agentsOfChart(values, findings) : agentsOfWorkloads(reading), reading);
  const addresses = addressesIn(
    related.filter(({ key }) => key.endsWith("join")),
    environment,
  );
  if (workloads.length > 0 && addresses.length === 0 && agents.nodes > 1)
    findings.guess(
      "gossip",
      "the agents join each other: the files have no retry_join, without which each stays alone",
    );
  const isFixed = areFixed(addresses, workloads);
  findings.assumed.add("an idle LAN pool without user events; RPC, Raft and the WAN pool are not counted");
  findings.assumed.add(
    `node names of ${nameBytes} B, and the tags of a Consul 1.7 client (protocol.nameSize, metaSize)`,
  );
  return {
    program: consulProgram.name,
    settings: readConfiguredOptions(consulProgram, [{ nodes: 1, settings }], findings),
    defaults: [
      { option: "nameSize", value: `${nameBytes} B`, reason: "assumed" },
      ...addressDefaults(isChart, reading),
    ],
    deployment: {
      zones: assumedZones(findings),
      groups: [{ name: "agent", zone: null, heartbeats: [], ...agents }],
      seeds: isFixed ? addresses.length : defaultSeeds,
      joinsByDns: !isFixed,
    },
    related,
  };
}

export function consulSettings(entries: readonly ConfigEntry[]): Setting[] {
  return entries.flatMap(withHcl).flatMap(settingOf);
}

function settingOf(entry: ConfigEntry): Setting[] {
  const { name, value } = entry;
  if (value === null || /^(?:spec\.template|metadata)\./.test(name)) return [];
  const isChartKey = /gossipEncryption\.(?:autoGenerate|secretName)$/.test(name) && !/^(?:false|)$/.test(value);
  const key = isChartKey ? "encrypt" : agentKey.exec(snakeCase(name.replace(/^-(?:hcl )?/, "")))?.[1];
  // The key is a secret, so only its presence goes any further.
  return key === undefined ? [] : [{ ...entry, key, value: key === "encrypt" ? String(value !== "") : value }];
}

/** `-hcl` holds a piece of configuration. */
function withHcl(flag: ConfigEntry): ConfigEntry[] {
  if (flag.name !== "-hcl") return [flag];
  try {
    const entries = hclEntries({ name: flag.file, text: flag.value?.replaceAll('\\"', '"') ?? "" });
    return entries.map((entry) => ({ ...entry, line: flag.line, name: `-hcl ${entry.name}` }));
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    return /gossip|encrypt|retry|reconnect/.test(flag.value ?? "") ? refuse(flag, error.problem) : [];
  }
}

/** Some agents. Files cannot count the clients of a DaemonSet: there is one on every Kubernetes node. */
interface Agents {
  readonly replicas?: ConfigEntry | undefined;
  /** How many without `replicas`; null if unknown. */
  readonly byDefault: number | null;
  readonly source: string;
}

const chartDefault = "the chart's default";

function agentsOfWorkloads({ workloads }: Reading): Agents[] {
  return workloads.map(({ replicas, isDaemonSet, place }) => ({
    replicas,
    byDefault: isDaemonSet ? null : 1,
    source: formatPlace(place),
  }));
}

function agentsOfChart(values: readonly ConfigEntry[], findings: Findings): Agents[] {
  // "-" inherits the global switch, and is the servers' default.
  const [global, server, client] = ["global", "server", "client"].map((key) => lookUp(values, `${key}.enabled`));
  const serverSwitch = server === undefined || server.value === "-" ? global : server;
  const hasClients = client?.value === "true" || (client?.value === "-" && global?.value !== "false");
  const clients = hasClients ? [{ byDefault: null, source: "" }] : [];
  if (serverSwitch?.value === "false")
    return hasClients
      ? clients
      : refuse(serverSwitch, "false, and no client agents are enabled, so this deployment does not gossip");
  const replicas = lookUp(values, "server.replicas");
  const foreign = lookUp(values, "replicaCount");
  if (foreign) findings.skip(foreign, "the official chart calls it `server.replicas`");
  return [{ replicas, byDefault: 1, source: replicas ? formatPlace(replicas) : chartDefault }, ...clients];
}

function agentsOf(agents: readonly Agents[], { nodes, findings }: Reading): Pick<DeployedGroup, "nodes" | "source"> {
  if (nodes !== null) {
    for (const { replicas } of agents)
      if (replicas) findings.skip(replicas, "--nodes counts all agents, servers included");
    return { nodes, source: "--nodes" };
  }
  const counts = agents.map(({ replicas, byDefault }) => (replicas ? replicaCount(replicas, findings) : byDefault));
  const counted = sumBy(counts, (count) => count ?? 0);
  if (counts.length === 0 || counts.includes(null)) {
    const assumed = Math.max(counted, defaultNodes);
    findings.guess(
      "size",
      `${assumed} agents, since the files do not say how many clients there are; set it with --nodes N`,
    );
    return { nodes: assumed, source: "assumed" };
  }
  if (counted === 0 && agents[0]?.replicas) refuse(agents[0].replicas, "0, so this deployment does not gossip");
  findings.assumed.add("no agents beyond those that the files deploy; --nodes N counts all agents");
  return { nodes: counted, source: agents.map(({ source }) => source).join("; ") };
}
