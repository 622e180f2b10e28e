/** On loopback, so that real processes can have the same addresses, and their messages the same lengths. */
export function ipOfNode(id: number): string {
  return `127.${1 + (id >> 16)}.${(id >> 8) & 255}.${id & 255}`;
}

/** The node, of `nodes`, whose address or host name stands anywhere in the text. */
export function nodeInText(text: string, nodes: number): number | undefined {
  const [, name, high, middle, low] = /\bnode-(\d+)|\b127\.(\d+)\.(\d+)\.(\d+)/.exec(text) ?? [];
  const id = name === undefined ? (Number(high) - 1) * 65536 + Number(middle) * 256 + Number(low) : Number(name);
  return id >= 1 && id <= nodes ? id : undefined;
}

export function isWildcardIp(ip: string): boolean {
  return ip === "0.0.0.0" || ip === "::";
}

export function isLocalIp(ip: string): boolean {
  return ip.startsWith("127.0.") || ip === "::1";
}
