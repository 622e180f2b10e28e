/** The key `memberlist` of YAML or JSON outside a comment; Loki's Helm chart calls the block `memberlistConfig`. */
export const dskitBlock =
  /(?:^[ \t]*|^[^#\n]{0,200}?[{,][ \t]*)["']?memberlist(?:Config)?["']?[ \t]*:(?:\s|\{|$)|[{,]"memberlist":/m;

/** `gossip_lan` or `gossip_wan` as a key of HCL or JSON. */
export const consulBlock = /(?:^|[{,])[ \t]*"?gossip_[lw]an"?\s*[:={]/m;
