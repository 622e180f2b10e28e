import { readFileSync } from "node:fs";

export interface Rule {
  /** As code and tests cite it: `S4.2`, `G9v1`, `D.1 18`. */
  readonly number: string;
}

const page = readFileSync(new URL("../docs/protocol.md", import.meta.url), "utf8");

/** The rules of docs/protocol.md in their order: every place with an anchor. */
export const rules: readonly Rule[] = [...page.matchAll(/<a id="([^"]+)"><\/a>/g)].map(([, anchor]) => ({
  number: `${anchor![0]!.toUpperCase()}${anchor!.slice(1)}`.replace("-", " "),
}));
