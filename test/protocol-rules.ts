import { readFileSync } from "node:fs";

export interface Rule {
  /** As code and tests cite it: `S4.2`, `G9v1`, `D.1 18`. */
  readonly number: string;
}

const page = ["../docs/protocol.md", "../docs/policies.md", "gossip/README.md"]
  .map((file) => readFileSync(new URL(file, import.meta.url), "utf8"))
  .join("\n");

/** The rules of the protocol, its golden vectors and its catalogue of tests: every place with an anchor. */
export const rules: readonly Rule[] = [...page.matchAll(/<a id="([^"]+)"><\/a>/g)].map(([, anchor]) => ({
  number: `${anchor![0]!.toUpperCase()}${anchor!.slice(1)}`.replace("-", " "),
}));
