export interface KindGroup {
  readonly label: string;
  /** Indices into the kinds. */
  readonly members: readonly number[];
}

/**
 * At most `most` groups, in the order of the kinds: one for each, or for each of the largest and a last for the rest.
 */
export function kindGroups(kinds: readonly string[], totals: readonly number[], most: number): KindGroup[] {
  const all = kinds.map((label, kind) => ({ label, members: [kind] }));
  if (all.length <= most) return all;
  const bySize = kinds.map((_, kind) => kind).sort((a, b) => (totals[b] ?? 0) - (totals[a] ?? 0));
  const rest = bySize.slice(most - 1);
  return [...all.filter((_, kind) => !rest.includes(kind)), { label: `${rest.length} other kinds`, members: rest }];
}

/** Colours that can be told apart. */
export const categoryCount = 9;
