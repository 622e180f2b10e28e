// @ts-check
import { loggedClusters, simulatedPayload, tolerance } from "../fidelity/servers.mjs";
import { table } from "./blocks.mjs";

/**
 * The errors of imported clusters against the logs of real CockroachDB servers.
 *
 * @returns {Promise<import("./outputs.mjs").Output[]>}
 */
export async function servers() {
  const head = ["release", "client>server", "minutes", "real, B/s", "simulated", "error"];
  return [{ block: "server-fidelity", text: table("llrrrr", head, loggedClusters.map(serverRow)) }];
}

/** @type {(cluster: import("../fidelity/servers.mjs").LoggedCluster) => string[]} */
export function serverRow(cluster) {
  const { release, connections, minutes, payload } = cluster;
  const simulated = simulatedPayload(cluster);
  const error = simulated / payload - 1;
  const text = `${error < -0.0005 ? "−" : "+"}${Math.abs(100 * error).toFixed(1)} %`;
  const numbers = [minutes, payload, simulated].map((value) => Math.round(value).toLocaleString("en-US"));
  return [release, connections, ...numbers, Math.abs(error) <= tolerance ? text : `**${text}**`];
}
