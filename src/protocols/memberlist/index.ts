import type { Protocol, ShippedProtocol } from "../protocol.ts";
import { memberlistCounters } from "./context.ts";
import { consulBlock, dskitBlock } from "./import/recognise.ts";
import { writeMemberlistConfiguration } from "./import/write.ts";
import { memberlistInvariants } from "./invariants.ts";
import { MemberlistNode } from "./node.ts";
import { type MemberlistOptions, memberlistOptions } from "./options.ts";
import { memberlistPresets } from "./presets.ts";
import { memberlistTunable } from "./tunable.ts";
import { memberlistKinds, memberlistParts } from "./wire/envelopes.ts";
import type { MemberlistMessage } from "./wire/messages.ts";

/** The largest UDP payload, less what the library leaves out when it fills a packet, such as the checksum. */
const maxUdpRoom = 65_500;

const protocol: Protocol<MemberlistOptions, MemberlistMessage, MemberlistNode> = {
  name: "memberlist",
  options: memberlistOptions,
  kinds: memberlistKinds,
  parts: memberlistParts,
  metrics: memberlistCounters,
  membership: true,
  invariants: memberlistInvariants,
  period: ({ pushPullInterval, probeInterval }) => Math.max(pushPullInterval, probeInterval),
  start: (host, options) => new MemberlistNode(host, options),
};

export const memberlist: ShippedProtocol<MemberlistOptions> = {
  protocol,
  presets: memberlistPresets,
  configuration: {
    reads: "a configuration file with a `memberlist:` block (Mimir, Loki) or `gossip_lan` (Consul)",
    recognises: (text) => dskitBlock.test(text) || consulBlock.test(text),
    // Loaded on demand, since a thread that simulates needs no YAML parser.
    read: async (files) => (await import("./import/read.ts")).readMemberlistConfiguration(files),
    write: writeMemberlistConfiguration,
  },
  tunable: memberlistTunable,
  problems: ({ packetTransport, udpBufferSize }) =>
    packetTransport === "udp" && udpBufferSize > maxUdpRoom
      ? [{ option: "udpBufferSize", message: `a UDP packet has room for at most ${maxUdpRoom} B` }]
      : [],
};
