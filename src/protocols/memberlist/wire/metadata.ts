import { isSerf, type MemberlistOptions } from "../options.ts";
import { fillerBytes, fillerText, fillerUuid } from "./filler.ts";
import { MessagePackWriter } from "./msgpack.ts";

export type IdentityOptions = Pick<MemberlistOptions, "nameSize" | "metaSize" | "delegate" | "zoneAwareRouting">;

/** A version, a role, and a zone such as `zone-a` with its length. */
const zoneMetadata = "\x01\x01\x06zone-a";

/** A node's metadata, one character for each byte. Its content matters for compression alone. */
export function metadataOf(id: number, options: IdentityOptions): string {
  const own = isSerf(options) ? agentTags(id, options.metaSize) : fillerText(`meta ${id}`, options.metaSize);
  return options.zoneAwareRouting ? own + zoneMetadata : own;
}

const commonTags = {
  acls: "0",
  build: "1.7.3:",
  dc: "dc1",
  role: "node",
  segment: "",
  vsn: "2",
  vsn_max: "3",
  vsn_min: "2",
};

/** A Consul client's tags, cut or padded to a length. Agents differ only in their id, and in the order of Go's map. */
function agentTags(id: number, length: number): string {
  const tags = Object.entries({ ...commonTags, id: fillerUuid(`meta ${id}`) });
  const writer = new MessagePackWriter().byte(255).map(tags.length);
  for (const draw of fillerBytes(`tags ${id}`, tags.length))
    for (const [name, value] of tags.splice(draw % tags.length, 1)) writer.text(name).text(value);
  return (String.fromCharCode(...writer.take()) + fillerText("tags", length)).slice(0, length);
}
