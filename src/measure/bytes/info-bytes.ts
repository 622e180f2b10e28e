import { sumBy } from "../../kernel/sum.ts";
import type { BytesMeasurement } from "../measurements.ts";
import { KeyGroups } from "../updates/key-group.ts";
import type { KeyClasses } from "../updates/measured-keys.ts";

interface InfoCounter {
  bytes: number;
  infos: number;
}

/** Counters of the infos sent, by the prefix of their keys. */
export function infoCounters({ prefixOf, isUsers }: KeyClasses): {
  readonly groups: KeyGroups<InfoCounter>;
  measurement(): Pick<BytesMeasurement, "infosByKey" | "workload">;
} {
  // The user's keys may share a prefix with the protocol's.
  const byPrefix = new Map<string, Record<"users" | "others", InfoCounter>>();
  return {
    groups: new KeyGroups((key) => {
      const prefix = prefixOf(key);
      const both = byPrefix.get(prefix) ?? { users: { bytes: 0, infos: 0 }, others: { bytes: 0, infos: 0 } };
      byPrefix.set(prefix, both);
      return isUsers(key) ? both.users : both.others;
    }),
    measurement: () => ({
      infosByKey: [...byPrefix]
        .map(([key, { users, others }]) => ({
          key,
          bytes: users.bytes + others.bytes,
          infos: users.infos + others.infos,
        }))
        .sort((a, b) => b.bytes - a.bytes || (a.key < b.key ? -1 : 1)),
      workload: sumBy([...byPrefix.values()], ({ users }) => users.bytes),
    }),
  };
}
