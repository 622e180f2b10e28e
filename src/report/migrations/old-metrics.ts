// The metrics of the two builds of 0.1.0, in the order of their catalogs. Journals of version 1 have values in this
// order, and no names.

/** The metrics that commit cbb1cd80 recorded. */
export const metricsOfLaterBuild: readonly string[] = namesIn(`
  membership.time membership.share membership.lost settled.time dissemination.published dissemination.complete
  dissemination.overtaken dissemination.t50.* dissemination.t90.* dissemination.t99.* dissemination.t99.9.*
  dissemination.t100.* age.* bytes.total bytes.wire bytes.messages bytes.infos bytes.stamps bytes.identity
  bytes.envelope bytes.perNode.* bytes.perNodeDown.* bytes.perLink.* bytes.perSitePair.* bytes.perSecond.*
  bytes.wirePerSecond.* bytes.request-first messages.request-first bytes.request-delta messages.request-delta
  bytes.response-first messages.response-first bytes.response-delta messages.response-delta bytes.response-ack
  messages.response-ack bytes.response-forward messages.response-forward wire.protobuf wire.compression wire.framing
  wire.tls wire.headers wire.acknowledgements wire.handshake wire.heartbeat wire.retransmitted coldStart.bytes
  coldStart.wire coldStart.bytesPerNode steady.bytesPerSecond steady.wirePerSecond steady.bytesPerSecondPerNode
  steady.messagesPerSecond infos.sent infos.received infos.refused infos.fresh redundancy callbacks
  callbackQueue.wait.* callbackQueue.length.* hops.* connections.opened connections.refused connections.forwarded
  connections.duplicate connections.culled connections.tightened connections.closed connections.failed
  processor.busy.* processor.backlog.* detection.connections.* detection.liveness.* detection.returned.*
  detection.undetected recovery.membership recovery.connections recovery.dissemination overlay.edges overlay.diameter
  overlay.degree.max bound.time bound.stretch.* bound.bytes bound.overhead
`);

const addedByLaterBuild = namesIn(`
  dissemination.t99.9.* infos.refused callbackQueue.wait.* callbackQueue.length.* processor.busy.* processor.backlog.*
  detection.connections.* detection.liveness.* detection.returned.* detection.undetected recovery.membership
  recovery.connections recovery.dissemination
`);

/** The metrics that commit 2e5641a recorded. */
export const metricsOfEarlierBuild: readonly string[] = metricsOfLaterBuild.filter(
  (name) => !addedByLaterBuild.includes(name),
);

/** `age.*` stands for the five statistics of a distribution. */
function namesIn(text: string): string[] {
  const statistics = ["mean", "p50", "p90", "p99", "max"];
  const words = text.trim().split(/\s+/);
  return words.flatMap((word) => (word.endsWith("*") ? statistics.map((name) => word.replace("*", name)) : word));
}
