// Like `concat` and `toSpliced`, which call into V8's runtime: too slow where every packet has its own connection.

export function withAdded<T>(list: readonly T[], element: T): T[] {
  const longer = new Array<T>(list.length + 1);
  for (let at = 0; at < list.length; at++) longer[at] = list[at] as T;
  longer[list.length] = element;
  return longer;
}

export function withoutAt<T>(list: readonly T[], place: number): T[] {
  const shorter = new Array<T>(list.length - 1);
  for (let at = 0; at < shorter.length; at++) shorter[at] = list[at < place ? at : at + 1] as T;
  return shorter;
}
