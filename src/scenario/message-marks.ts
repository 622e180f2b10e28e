/**
 * The phrases by which the parser recognizes a kind of mistake. Mistakes pass through zod and the readers of files as
 * plain text, so their writers and the parser share these.
 */
export const messageMarks = {
  unknownNode: "there is no node",
  unknownName: "no group or site is called",
  suggestion: "did you mean",
} as const;
