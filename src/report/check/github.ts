import { countOf } from "../../kernel/words.ts";
import { visibleText } from "../safe-text.ts";
import { type CheckedScenario, failsCheck, isFit, isTooNoisy, outcomeOf, type Recording, stateOf } from "./checked.ts";
import { detailsOf } from "./details.ts";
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
    const levels = rest.map((checked) => levelOf(checked, recording));
    lines.push(command(levels.find((level) => level !== "notice") ?? "notice", { title }, names));
  }
  return lines.map((line) => `${line}\n`).join("");
}

/** GitHub's limit for annotations of one kind in one step. */
const maxShown = 10;

function isTold(checked: CheckedScenario, recording: Recording): boolean {
  if (outcomeOf(checked) !== "ok" || stateOf(checked, recording) === "improved" || isTooNoisy(checked)) return true;
  return recording === "done" && checked.comparison?.verdict !== "same";
}

function annotation(checked: CheckedScenario, recording: Recording, fileOf: (file: string) => string): string {
  const file = fileOf(checked.file);
  const title = `gossipsim: ${checked.name} ${titleWord(checked, recording)}`;
  const { verdict, commands } = detailsOf(checked, recording);
  const lines = [
    ...(stateOf(checked, recording) === "new" ? ["recorded for the first time"] : []),
    ...verdict,
    ...commands,
  ];
  return command(levelOf(checked, recording), { file, title }, lines.join("\n"));
}

function titleWord(checked: CheckedScenario, recording: Recording): string {
  if (!isFit(checked)) return outcomeOf(checked) === "violated" ? "violates an expectation" : "failed";
  if (recording === "done") return "recorded";
  const state = stateOf(checked, recording);
  return state === "record again" ? "needs a new baseline" : state;
}

function levelOf(checked: CheckedScenario, recording: Recording): Level {
  if (failsCheck(checked, recording)) return "error";
  return (recording === "none" ? outcomeOf(checked) === "undecided" : isTooNoisy(checked)) ? "warning" : "notice";
}

type Level = "error" | "warning" | "notice";

/** Formats one of GitHub's workflow commands, with its escapes. */
function command(name: Level, properties: Readonly<Record<string, string>>, message: string): string {
  const written = Object.entries(properties).map(([key, value]) => `${key}=${escapedProperty(value)}`);
  return `::${name} ${written.join(",")}::${escaped(visibleText(message))}`;
}

function escapedProperty(text: string): string {
  return escaped(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}

function escaped(text: string): string {
  return text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}
