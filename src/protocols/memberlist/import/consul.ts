import { sumBy } from "../../../kernel/sum.ts";
import { ConfigurationError, type DeployedGroup } from "../../configuration.ts";
import { type ConfigEntry, formatPlace, lookUp, refuse, snakeCase } from "./entry.ts";
import { hclEntries } from "./hcl.ts";
import { chartValues } from "./helm.ts";
import { consulProgram } from "./programs.ts";
import { assumedZones, defaultNodes, defaultSeeds, type Reading, type ReadProduct } from "./reading.ts";
import { readConfiguredOptions, type Setting, Settings } from "./settings.ts";
import { isUnknown, wholeNumberOf } from "./values.ts";
import { type KubernetesWorkload, workloadsIn } from "./workloads.ts";

/** The length of a typical node name, such as `ip-10-0-12-123`. */
const nameBytes = 14;

const agentKey =
  /(?:^|\.)(gossip_[lw]an\b.*|(?:serf_|encrypt_|retry_(?:join|interval|max)|start_join|reconnect_|rejoin|leave_on|skip_leave)\w*|encrypt|join|node_name|segments?)$/;

/** The LAN pool of one data centre. */
export function readConsul(reading: Reading): ReadProduct {
  const { documents, findings } = reading;
  const workloads = workloadsIn(documents, /^-(?:retry-join|config-dir)$/);
  const values = chartValues(reading, (key) => key === "server" || key === "client");
  const flags = workloads.flatMap(({ flags }) => flags.flatMap(withHcl));
  const related = [...documents.flat(), ...flags].flatMap(settingOf);
  const environment = new Map(workloads.flatMap(({ environment }) => [...environment]));
  const settings = new Settings(related, environment, findings);
  const agents = agentsOf(workloads, values, reading);
  findings.assumed.add("an idle LAN pool without user events; RPC, Raft and the WAN pool are not counted");
  findings.assumed.add(
    `node names of ${nameBytes} B, and the tags of a Consul 1.7 client (protocol.nameSize, metaSize)`,
  );
  return {
    program: consulProgram.name,
    settings: readConfiguredOptions(consulProgram, [{ nodes: 1, settings }], findings),
    defaults: [{ option: "nameSize", value: `${nameBytes} B`, reason: "assumed" }],
    deployment: {
      zones: assumedZones(findings),
      groups: [{ name: "agent", zone: null, heartbeats: [], ...agents }],
      seeds: defaultSeeds,
    },
    related,
  };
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

/** Files can count the servers, but not the clients: there is one on every Kubernetes node. */
function agentsOf(
  workloads: readonly KubernetesWorkload[],
  values: readonly ConfigEntry[],
  { nodes, findings }: Reading,
): Pick<DeployedGroup, "nodes" | "source"> {
  const hasServers = lookUp(values, "server.enabled")?.value !== "false";
  const ofChart = hasServers ? lookUp(values, "server.replicas") : undefined;
  const counts = [ofChart, ...workloads.map(({ replicas }) => replicas)].flatMap((one) =>
    one && !isUnknown(one) ? one : [],
  );
  if (nodes !== null) {
    for (const count of counts) findings.skip(count, "--nodes counts all agents, servers included");
    return { nodes, source: "--nodes" };
  }
  const servers = sumBy(counts, (count) => wholeNumberOf(findings.use(count)));
  const hasClients =
    /^(?:true|-)$/.test(lookUp(values, "client.enabled")?.value ?? "") ||
    workloads.some(({ isDaemonSet }) => isDaemonSet);
  if (servers > 0 && !hasClients) {
    findings.assumed.add("no client agents, since the files enable none; --nodes N counts all agents");
    return { nodes: servers, source: counts.map(formatPlace).join("; ") };
  }
  const isChart = values.some(({ path }) => path[0] === "global");
  if (isChart && !hasClients && !ofChart && hasServers) {
    findings.assumed.add(
      "one server and no client agents, as the chart deploys by default; --nodes N counts all agents",
    );
    return { nodes: 1, source: "the chart's default" };
  }
  const assumed = Math.max(servers, defaultNodes);
  findings.assumed.add(
    `${assumed} agents, since the files do not say how many clients there are; set it with --nodes N`,
  );
  return { nodes: assumed, source: "assumed" };
}
