import { run } from "../../dist/simulation/run.js";

/** All divisions of up to so many sites are tried. */
const maxSites = 14;
/** Divisions are compared by the load in bins of so many nanoseconds. */
const bin = 1e6;

/**
 * Runs a scenario, and divides its nodes into two halves: by the best division of its sites, or within its only one.
 *
 * - `lookahead`: the least latency between the halves in nanoseconds, with log-normal jitter cut off at four sigma.
 * - `quotas`: for each half, how many messages it has sent and received by the end of each window.
 * - `crossing`: the share of messages between the halves.
 */
export function divide(scenario) {
  const { sites, latency, jitter } = scenario.network;
  if (sites.length > maxSites || !["none", "lognormal"].includes(jitter.kind)) {
    console.error(`expected at most ${maxSites} sites, and log-normal jitter or none`);
    process.exit(2);
  }
  const log = { times: [], nodes: [], peers: [] };
  const note = (time, node, _, peer) => {
    log.times.push(time);
    log.nodes.push(node);
    log.peers.push(peer);
  };
  run(scenario, { seed: 1, probes: [{ borrowsMessages: true, messageSent: note, messageReceived: note }] });

  const sigma = jitter.sigma ?? 0;
  const leastFactor = Math.exp(-4 * sigma - (sigma * sigma) / 2);
  const { halfOf, lookahead } =
    sites.length === 1
      ? { halfOf: (node) => node % 2, lookahead: latency[0] * leastFactor }
      : bySites(scenario, log, leastFactor);
  const crossing = log.nodes.filter((node, at) => halfOf(node) !== halfOf(log.peers[at])).length / log.nodes.length;
  return { lookahead, quotas: quotasOf(log, halfOf, lookahead), crossing };
}

function quotasOf({ times, nodes }, halfOf, lookahead) {
  const quotas = [[], []];
  const handled = [0, 0];
  for (let at = 0; at < times.length; ) {
    for (const end = times[at] + lookahead; at < times.length && times[at] <= end; at++) handled[halfOf(nodes[at])]++;
    for (const half of [0, 1]) quotas[half].push(handled[half]);
  }
  return quotas;
}

/** The division in which the busier half of each window has the least to do. */
function bySites({ cluster, network: { sites, latency } }, { times, nodes }, leastFactor) {
  const siteOf = (node) => cluster.nodes[node - 1].site;
  const bins = Math.floor(times.at(-1) / bin) + 1;
  /** By site: its messages before each bin. */
  const before = sites.map(() => new Int32Array(bins + 1));
  for (const [at, time] of times.entries()) before[siteOf(nodes[at])][Math.floor(time / bin) + 1]++;
  for (const sums of before) for (let at = 1; at <= bins; at++) sums[at] += sums[at - 1];

  let best = { work: Number.POSITIVE_INFINITY };
  for (let sides = 1; sides < 1 << (sites.length - 1); sides++) {
    const sideOf = (site) => (sides >> site) & 1;
    const crosses = (_, pair) => sideOf(Math.floor(pair / sites.length)) !== sideOf(pair % sites.length);
    const lookahead = leastFactor * Math.min(...latency.filter(crosses));
    const step = Math.ceil(lookahead / bin) || 1;
    let work = 0;
    for (let from = 0; from < bins; from += step) {
      const load = [0, 0];
      for (let site = 0; site < sites.length; site++)
        load[sideOf(site)] += before[site][Math.min(from + step, bins)] - before[site][from];
      work += Math.max(load[0], load[1]);
    }
    if (work < best.work) best = { work, lookahead, halfOf: (node) => sideOf(siteOf(node)) };
  }
  return best;
}
