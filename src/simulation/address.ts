/** As long as 127.0.0.1:26257 for all nodes up to 99,999, since the protocol's size formulas assume that length (A.4). */
export function addressOf(id: number): string {
  return `node${String(id).padStart(5, "0")}:26257`;
}
