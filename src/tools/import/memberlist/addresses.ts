import { mayMatch } from "./documents.ts";
import type { Setting } from "./settings.ts";
import { expanded } from "./values.ts";
import type { DeployedWorkload } from "./workloads.ts";

export interface HostName {
  readonly name: string;
  readonly namespace: string | undefined;
}

/** The addresses of the list that is in force among these layers of one setting. */
export function addressesIn(layers: readonly Setting[], environment: ReadonlyMap<string, string>): string[] {
  const last = layers.at(-1);
  const inForce = layers.filter(({ file, name }) => file === last?.file && name === last.name);
  return [...new Set(inForce.flatMap(({ value }) => expanded(value ?? "", environment).split(",")).filter(Boolean))];
}

/** What an address names, as seen from a namespace; for a pod of a service, the service. Empty for a placeholder. */
export function hostOf(address: string, home: string | undefined): HostName[] {
  const host = address
    .trim()
    .replace(/^dns\w*\+(?:_[\w-]+\.)*|^tasks\.|\.?:[^:]*$/g, "")
    .replace(/\.svc(?:\..*)?$/, "");
  if (/[${]/.test(host)) return [];
  const [name = "", namespace = home, more] = host.replace(/^[\w-]+-\d+\./, "").split(".");
  return [more === undefined ? { name, namespace } : { name: host, namespace: undefined }];
}

export function shareHost(some: readonly HostName[], others: readonly HostName[]): boolean {
  return some.some((a) => others.some((b) => a.name === b.name && mayMatch(a.namespace, b.namespace)));
}

/** Whether each address leads to one process, and is no name for many. */
export function areFixed(addresses: readonly string[], workloads: readonly DeployedWorkload[]): boolean {
  const isFixed = (address: string) => {
    const [{ name = "" } = {}] = hostOf(address, undefined);
    const [first, second] = workloads.filter(({ hostNames }) => hostNames.includes(name));
    if (/^[\d.:]+$|^\[|^[\w-]+-\d+(?:[.:]|$)/.test(address)) return true;
    if (first !== undefined) return first.isCompose && second === undefined && (first.replicas?.value ?? "1") === "1";
    return addresses.length > 1 && !/^dns\w*\+|\bprovider=|\.svc\b/.test(address);
  };
  return addresses.length > 0 && addresses.every(isFixed);
}

/** Whether a fixed address is one of these host names, or a numbered pod of one. */
export function namesPodOf(address: string, hostNames: readonly string[]): boolean {
  const host = address.replace(/^dns\w*\+|:\d+$/g, "");
  const [first = ""] = host.split(".");
  return [host, first, first.replace(/-\d+$/, "")].some((name) => hostNames.includes(name));
}
