import { createHash } from "node:crypto";
import type { Release } from "../../gossip/releases/versions.ts";
import type { NodeDescriptor } from "../../gossip/wire/descriptors.ts";

/** The build tag of gossipsim's nodes, and an attribute too, since descriptors before 2.1 have no build tag. */
const mark = "gossipsim";
const joinPrefix = "join=";

export function ownDescriptor(
  release: Release,
  own: Pick<NodeDescriptor, "nodeId" | "address" | "locality" | "startedAt">,
  joinHash?: string,
): NodeDescriptor {
  const [, major, minor] = /-(\d+)\.(\d+)$/.exec(release) ?? ["", "2", "0"];
  const serverVersion = { major: Number(major), minor: Number(minor), patch: 0, unstable: 0 };
  const attrs = joinHash === undefined ? [mark] : [mark, joinPrefix + joinHash];
  return { ...own, attrs, serverVersion, buildTag: mark, localityAddresses: [] };
}

/** Whether it describes a node of another program, which is taken to be CockroachDB. */
export function isForeignNode({ address, buildTag, attrs }: NodeDescriptor): boolean {
  return address !== "" && buildTag !== mark && !attrs.includes(mark);
}

/** Identifies a join list as it was written, in any order. */
export function hashJoinList(join: readonly string[]): string {
  return createHash("sha256").update(join.toSorted().join(" ")).digest("hex").slice(0, 8);
}

/** Undefined for a node before version 0.4. */
export function joinHashOf({ attrs }: NodeDescriptor): string | undefined {
  return attrs.find((attr) => attr.startsWith(joinPrefix))?.slice(joinPrefix.length, joinPrefix.length + 8);
}
