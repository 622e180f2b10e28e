import { attribute } from "../compare/attribution.ts";
import { formatAttribution } from "../compare/comparison-text.ts";
import { countOf } from "../format.ts";
import { visibleText } from "../safe-text.ts";
import { type CheckedScenario, outcomeOf, type Recording } from "./checked.ts";
import { headline, otherSettings } from "./headline.ts";
import { worstFirst } from "./overview.ts";

/**
 * Workflow commands that make GitHub show an annotation for each scenario that is not ok or, with `--update`, was
 * recorded. `fileOf` names a scenario's file from the root of the repository.
 */
export function checkedGithub(
  all: readonly CheckedScenario[],
  recording: Recording,
  fileOf = (file: string) => file,
): string {
  const told = worstFirst(all).filter((checked) => isTold(checked, recording));
  const most = told.length > maxShown ? maxShown - 1 : maxShown;
  const lines = told.slice(0, most).map((checked) => annotation(checked, recording, fileOf));
  const rest = told.slice(most);
  if (rest.length > 0) {
    const names = rest.map(({ name }) => name).join(", ");
    const title = `gossipsim: ${countOf(rest.length, "more scenario")}`;
    lines.push(command(rest.some(isBroken) || recording === "none" ? "error" : "notice", { title }, names));
  }
  return lines.map((line) => `${line}\n`).join("");
}

/** GitHub's limit for annotations of one kind in one step. */
const maxShown = 10;

function isTold(checked: CheckedScenario, recording: Recording): boolean {
  if (outcomeOf(checked) !== "ok") return true;
  return recording === "done" && checked.comparison?.verdict !== "same";
}

function isBroken(checked: CheckedScenario): boolean {
  const outcome = outcomeOf(checked);
  return outcome === "violated" || outcome === "failed";
}

function annotation(checked: CheckedScenario, recording: Recording, fileOf: (file: string) => string): string {
  const file = fileOf(checked.file);
  const level = isBroken(checked) || recording === "none" ? "error" : "notice";
  const title = `gossipsim: ${checked.name} ${titleWord(checked, recording)}`;
  const isFirst = recording === "done" && checked.comparison === null;
  return command(level, { file, title }, isFirst ? "recorded for the first time" : lines(checked).join("\n"));
}

function titleWord(checked: CheckedScenario, recording: Recording): string {
  if (isBroken(checked)) return outcomeOf(checked) === "failed" ? "failed" : "violates an expectation";
  return recording === "done" ? "recorded" : "changed";
}

function lines(checked: CheckedScenario): string[] {
  const { failed, expectations, comparison, divergence } = checked;
  const head = headline(checked);
  if (failed.length > 0) return [head, ...failed.map(({ seed, reason }) => `seed ${seed}: ${reason}`)];
  const violated = expectations.filter(({ met }) => !met).map(({ label, words }) => `${label}: ${words}`);
  const from = comparison === null ? [] : attribute(comparison).map(formatAttribution);
  const first = divergence === null ? [] : [`first difference: seed ${divergence.seed}: ${divergence.words}`];
  const settings = comparison?.sameSettings === false ? [otherSettings] : [];
  return [head, ...violated, ...settings, ...from, ...first];
}

/** In the form, and with the escapes, of GitHub's workflow commands. */
function command(name: "error" | "notice", properties: Readonly<Record<string, string>>, message: string): string {
  const written = Object.entries(properties).map(([key, value]) => `${key}=${escapedProperty(value)}`);
  return `::${name} ${written.join(",")}::${escaped(visibleText(message))}`;
}

function escapedProperty(text: string): string {
  return escaped(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}

function escaped(text: string): string {
  return text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}
