import type { ClusterHost, RestartRule } from "../cluster-host.ts";
import type { Protocol, ShippedProtocol } from "../protocol.ts";
import type { Tunable, TuningContext } from "../tunable.ts";
import { memberlistCounters } from "./context.ts";
import { returnsAsNewMember } from "./identities.ts";
import { memberlistInvariants } from "./invariants.ts";
import { MemberlistNode } from "./node.ts";
import { type MemberlistOptions, memberlistOptions, routingDefaults } from "./options.ts";
import { memberlistPresets } from "./presets.ts";
import { programWith } from "./programs.ts";
import { memberlistTiming } from "./timing.ts";
import { memberlistKinds, memberlistParts } from "./wire/envelopes.ts";
import type { MemberlistMessage } from "./wire/messages.ts";
import { writeMemberlistConfiguration } from "./write-configuration.ts";

const dissemination: Tunable = {
  gossipInterval: ["50 ms", "75 ms", "100 ms", "150 ms", "200 ms", "300 ms", "400 ms", "500 ms", "750 ms", "1 s"],
  gossipNodes: [1, 2, 3, 4, 5, 6, 8],
  retransmitMult: [1, 2, 3, 4, 5, 6, 8],
};

const repair: Tunable = { pushPullInterval: ["5 s", "10 s", "15 s", "20 s", "30 s", "45 s", "60 s"] };

const detection: Tunable = {
  probeInterval: ["500 ms", "1 s", "2 s", "3 s", "5 s"],
  probeTimeout: ["100 ms", "200 ms", "300 ms", "500 ms", "1 s"],
  suspicionMult: [2, 3, 4, 5, 6, 8],
};

/**
 * Probes and full exchanges vary only where the scenario asks for what they are good for: otherwise fewer would always
 * be better. Of a program's preset, only what its configuration can set varies.
 */
function memberlistTunable({ preset, metrics }: TuningContext): Tunable {
  const isAsked = (names: RegExp) => metrics.some((name) => names.test(name));
  const all = {
    ...dissemination,
    ...(preset === "dskit" && isAsked(/cross(?:Site|Region|Zone)/) ? { zoneAwareRouting: [false, true] } : {}),
    ...(isAsked(/^recovery\./) ? repair : {}),
    ...(isAsked(/^detection\.dead/) ? detection : {}),
  };
  const program = programWith(preset);
  if (program === undefined) return all;
  const settable: readonly string[] = Object.values(program.options);
  return Object.fromEntries(Object.entries(all).filter(([option]) => settable.includes(option)));
}

/** The largest UDP payload, less what the library leaves out when it fills a packet, such as the checksum. */
const maxUdpRoom = 65_500;

const protocol: Protocol<MemberlistOptions, MemberlistMessage, MemberlistNode> & RestartRule<MemberlistOptions> = {
  name: "memberlist",
  options: memberlistOptions,
  kinds: memberlistKinds,
  parts: memberlistParts,
  metrics: memberlistCounters,
  membership: true,
  invariants: memberlistInvariants,
  returnsAsNewMember,
  start: (host: ClusterHost<MemberlistMessage>, options) => new MemberlistNode(host, options),
};

export const memberlist: ShippedProtocol<MemberlistOptions> = {
  protocol,
  presets: memberlistPresets,
  configuration: writeMemberlistConfiguration,
  tunable: memberlistTunable,
  defaults: routingDefaults,
  timing: memberlistTiming,
  problems: ({ packetTransport, udpBufferSize }) =>
    packetTransport === "udp" && udpBufferSize > maxUdpRoom
      ? [{ option: "udpBufferSize", message: `a UDP packet has room for at most ${maxUdpRoom} B` }]
      : [],
};
