import { once, oneOf, oneOrList, text, whole } from "../fields.ts";

export const maxNodes = 200_000;

export const nodeId = once(() => whole(1, maxNodes));

export const nodeName = once(() =>
  oneOf({ id: nodeId(), name: text("a name") }, (value) =>
    typeof value === "number"
      ? "id"
      : typeof value === "string"
        ? "name"
        : { expected: "a node id, the name of a group or site, or all" },
  ).describe("A node id, or the name of a group, a site or a region, meaning all its nodes, or `all`."),
);

export const nodeNames = once(() => oneOrList(nodeName(), "a list of nodes"));
