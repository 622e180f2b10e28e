import { Applications } from "../../cockroach/workload/applications.ts";
import { durationOfSpan } from "../../node/app/time.ts";
import type { HostedProcess } from "../../simulation/hosted/process.ts";
import type { CallReply } from "../../simulation/system.ts";
import type { World } from "../../simulation/world.ts";
import type { CallRequest } from "./requests.ts";

/** These do not wait for the node's processor, so that looking at a run cannot change it. */
const reads = ["getInfo", "getInfos", "members", "status"];

/** Calls a method of a running node. Returns false, and does nothing, if the node cannot take calls yet. */
export function callNode(world: World, host: HostedProcess, request: CallRequest, reply: CallReply): boolean {
  const { node: id, method, values } = request;
  if (world.protocol.call !== undefined) {
    host.perform(() => world.protocol.call?.(id, method, values, reply), host);
    return true;
  }
  const applications = world.workloads.find((workload) => workload instanceof Applications);
  const node = applications === undefined ? publisherOn(host) : applications.nodeOf(id);
  if (node === undefined) return false;
  if (reads.includes(method)) invoke(node, request, reply);
  else host.perform(() => invoke(node, request, reply));
  return true;
}

function invoke(node: object, { node: id, method, values }: CallRequest, reply: CallReply): void {
  try {
    const member: unknown = Reflect.get(node, method);
    const offered =
      "publish" in node ? "this protocol offers publish" : "it has those of a GossipNode, such as addInfo";
    if (typeof member !== "function") throw new TypeError(`node ${id} has no method ${method}; ${offered}`);
    const result = member.apply(node, values);
    // The library's thenables call back at once, in virtual time.
    if (typeof result?.then === "function") result.then(reply.resolve, reply.reject);
    else reply.resolve(result);
  } catch (error) {
    reply.reject(error);
  }
}

function publisherOn(host: HostedProcess): object {
  return {
    publish(key: unknown, value: unknown, { ttl }: { readonly ttl?: string } = {}): void {
      if (typeof key !== "string" || value === undefined) throw new TypeError("publish: expected a key and a value");
      const data =
        value instanceof Uint8Array ? value : Buffer.from(typeof value === "string" ? value : JSON.stringify(value));
      host.publish([{ key, data, ttl: ttl === undefined ? 0 : durationOfSpan("ttl", ttl) }]);
    },
  };
}
