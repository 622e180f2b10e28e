import type { Info } from "../../gossip/info.ts";
import { sameBytes } from "../../gossip/same-bytes.ts";
import { isProtocolKey, quoted } from "../../node/app/keys.ts";
import { isShared } from "../../node/app/store/retention.ts";
import { spread } from "../../scenario/cockroach/recovery.ts";
import type { CockroachProbe } from "../probe.ts";
import { connectedParts } from "./convergence.ts";
import type { Ledger, LedgerEntry } from "./ledger.ts";
import { must, seconds } from "./violation.ts";

const never = Number.NEGATIVE_INFINITY;

/**
 * Demands that at the end of a run, applications read the same value for every key on all live nodes. Only writes of
 * the last `spread` may still be on their way. `mustConnect`: nodes in separate parts disagree about the members.
 */
export function agreement(ledger: Ledger, mustConnect: boolean): CockroachProbe {
  /** By key and node: whether it can read the ephemeral value that it stores, and since when. */
  const ephemeral = new Map<string, Map<number, { readonly isReadable: boolean; readonly since: number }>>();
  return {
    ephemeralChanged(since, node, key, isReadable) {
      ephemeral.set(key, (ephemeral.get(key) ?? new Map()).set(node, { isReadable, since }));
    },
    stored: (_, node, { key }) => void ephemeral.get(key)?.delete(node),
    nodeDown(_, node) {
      for (const views of ephemeral.values()) views.delete(node);
    },
    ended(time) {
      for (const [key, views] of ephemeral) {
        const [reader, other] = [true, false].map(
          (state) =>
            [...views].find(([, { isReadable, since }]) => isReadable === state && since <= time - spread)?.[0],
        );
        must(
          reader === undefined || other === undefined,
          "convergence",
          () => `nodes ${reader} and ${other} disagree on ${quoted(key)}: node ${other} does not list its writer`,
        );
      }
      for (const [key, versions] of ledger.versions)
        if (!isProtocolKey(key) && versions.some(({ info }) => isShared(info.record)))
          checkKey(ledger, time, key, versions);
      const parts = connectedParts(ledger).map((part) => `{${part.join(" ")}}`);
      must(!mustConnect || parts.length <= 1, "convergence", () => `no streams connect ${parts.join(" and ")}`);
    },
  };
}

function checkKey({ nodes }: Ledger, time: number, key: string, versions: readonly LedgerEntry[]): void {
  const copies = [...nodes.values()].map(({ id, state }) => ({ id, info: state.store.peek(key, never) }));
  const timeOf = (info?: Info) => info?.value.time ?? never;
  const read = (info?: Info) =>
    info === undefined || info.isEmpty || info.isExpired(time) ? new Uint8Array() : info.value.bytes;
  // A write that died with its node is due nowhere.
  const survives = ({ origin, life, info }: LedgerEntry) =>
    nodes.get(origin)?.life === life || copies.some((copy) => timeOf(copy.info) === timeOf(info));
  const settled = versions.filter((version) => version.time <= time - spread && survives(version));
  const [due] = settled.sort((a, b) => (timeOf(a.info) > timeOf(b.info) ? -1 : 1));
  if (due === undefined) return;
  const agree = (a?: Info, b?: Info) => sameBytes(read(a), read(b));
  const behind = copies.find(({ info }) => timeOf(info) <= timeOf(due.info) && !agree(info, due.info));
  const other = behind && copies.find(({ info }) => !agree(info, behind.info));
  const lack = `node ${behind?.id} lacks what node ${due.origin} wrote at ${seconds(due.time)}`;
  must(
    other === undefined,
    "convergence",
    () => `nodes ${other?.id} and ${behind?.id} disagree on ${quoted(key)}: ${lack}`,
  );
}
