// @ts-check

/** Microseconds for a message of the C++ model on the machine where the peers were timed. */
export const modelOfPeers = 0.55;

/** Processor time of other programs for the scenario of this name. */
export const peers = {
  // PeerSim 1.0.5, event-driven, without bytes or probes.
  push: { seconds: 8.4 },
  // The real library on a virtual clock.
  "memberlist-256": { seconds: 32 },
};
