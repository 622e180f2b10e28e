import type { WithRemarks } from "../coded-remark.ts";

/**
 * The remarks of 0.3.0 by their codes, with `{0}` for the first value. Stored digests of settings cover these texts, so
 * they never change, and later remarks are not added.
 */
const releasedTexts = new Map(
  Object.entries({
    splitOverlay: "the overlay has {0} parts that never hear of each other: nodes {1}{2}",
    ignoredJoin: "cluster.join is ignored: the overlay is fixed",
    slowOverlayJoin:
      "nodes without an id relay nothing, so the overlay may take a redial for each hop from node 1; `cluster.start.ids: at-start` avoids that",
    splitJoinLists: "the join lists leave {0} parts that never hear of each other: nodes {1}",
    strandedNodes: "the join lists of nodes {0} do not lead to the cluster; they join only if it dials them",
    shortConnectTimeout:
      "a round trip between {0} and {1} takes {2}, longer than network.connectTimeout ({3}): no connection comes up",
    shortSilence:
      "a round trip between {0} and {1} takes {2}: with the interval of heartbeats that is longer than network.keepalive.silence ({3}), so healthy connections are given up",
    expiringClients: '"gossip-clients" infos expire after {0} and are published every {1}',
    idleUseOption: '"{0}" of `use` does nothing without {1}',
    idleStoreSpacing: 'stores never publish ahead of their turn: "storeSpacing" is {0}, and their turn comes every {1}',
    noSentinel:
      'nobody publishes "sentinel", so nodes take themselves for cut off and never stop dialling; `use` publishes it',
    noSentinelSomeShipped:
      'nobody publishes "sentinel", so nodes with the shipped policy take themselves for cut off and never stop dialling; `use` publishes it',
    noSentinelCustom:
      'nobody publishes "sentinel", so nodes take themselves for cut off and never stop dialling, unless the policy\'s `bootstraps` decides otherwise; `use` publishes it',
    noSentinelSomeCustom:
      'nobody publishes "sentinel", so nodes with your policy take themselves for cut off and never stop dialling, unless the policy\'s `bootstraps` decides otherwise; `use` publishes it',
    noSentinelRegional:
      'nobody publishes "sentinel", so the regional policy cannot fall back on searching for it when its overlay fails; `use` publishes it',
    idleRegionalOption: '"{0}" does nothing without `policy: regional`',
    noLocality:
      'nodes have no locality, so the regional policy takes all sites for one region; try `cluster.locality: "region={site}"`',
    wideRegion:
      'the regional policy takes {0} and {1} for one region, though a round trip between them takes {2}; it reads the locality\'s tier "region", or else the first, and tells up to {3} regions apart',
    smallRegions:
      "with {0} nodes in {1} regions, the regional policy's mesh of roots can cost more bytes than it saves",
    shortLinkTimeout:
      '"linkTimeout" ({0}) is less than 1.5 times the longest round trip ({1}), so roots may relay infos that are already on their way',
    absentUseOption: '"{0}" of `use` does nothing, since {1} does not gossip this: {2}',
    lateNodes: "nodes {0} may start only when the run is over",
    expiringInfo: "{0} expires after {1} and is published every {2}",
    emptyWorkload: "nothing is published: `workload` is empty",
    abruptStop: "a `stop` without `drain` gives its nodes no time to say that they leave",
    cockroachOnly: "only for CockroachDB, and without effect on {0}: {1}",
    "preset consul-wan":
      "not recorded: Consul's WAN pool is modelled from its source, and was not compared with a real cluster",
    implausibleSites: "{0}",
  }),
);

/** The remarks as a digest of settings covers them. Those on the overlay's file never counted. */
export function releasedRemarks({ remarks, remarkCodes }: WithRemarks): string[] {
  if (remarkCodes === undefined) return remarks.filter((text) => !wasAboutOverlayFile(text));
  return remarkCodes.flatMap(
    ({ code, values }) => releasedTexts.get(code)?.replace(/\{(\d)\}/g, (_, index) => values[index] ?? "") ?? [],
  );
}

/** The remarks on how the overlay's file was read, also in a report without codes. */
export function overlayFileRemarks({ remarks, remarkCodes }: WithRemarks): string[] {
  return remarks.filter((text, index) =>
    remarkCodes === undefined ? wasAboutOverlayFile(text) : remarkCodes[index]?.code === "overlayFile",
  );
}

function wasAboutOverlayFile(text: string): boolean {
  return text.includes("the overlay's file");
}
