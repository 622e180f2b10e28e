import type { Release } from "../../gossip/releases/versions.ts";
import type { NodeDescriptor } from "../../gossip/wire/descriptors.ts";

/** The build tag of gossipsim's nodes, and an attribute too, since descriptors before 2.1 have no build tag. */
const mark = "gossipsim";

export function ownDescriptor(
  release: Release,
  own: Pick<NodeDescriptor, "nodeId" | "address" | "locality" | "startedAt">,
): NodeDescriptor {
  const [, major, minor] = /-(\d+)\.(\d+)$/.exec(release) ?? ["", "2", "0"];
  const serverVersion = { major: Number(major), minor: Number(minor), patch: 0, unstable: 0 };
  return { ...own, attrs: [mark], serverVersion, buildTag: mark, localityAddresses: [] };
}

/** Whether it describes a node of another program, which is taken to be CockroachDB. */
export function isForeignNode({ address, buildTag, attrs }: NodeDescriptor): boolean {
  return address !== "" && buildTag !== mark && !attrs.includes(mark);
}
