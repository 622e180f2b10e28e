/**
 * The phrases by which a kind of mistake is recognized. Mistakes pass through zod and the readers of files as
 * plain text, so their writers and readers share these.
 */
export const messageMarks = {
  unknownNode: "there is no node",
  unknownName: "no group or site is called",
  downAlready: "down already",
  suggestion: "did you mean",
} as const;
