/** Looks up `.Values.PATH`: its text, "{{ … }}" for a mapping or a list, and undefined if the files lack it. */
export type ChartValues = (dotted: string) => string | undefined;

const action = /\{\{-?([^{}]*?)-?\}\}/g;
const unknown = "{{ … }}";

/**
 * What can be known of a Helm template without its chart: plain lines, references to values, and conditions that are
 * one value. Lines keep their numbers. `undecided` has those under any other condition, which are left out.
 */
export function renderPlainly(template: string, values: ChartValues): { text: string; undecided: Map<number, string> } {
  const undecided = new Map<number, string>();
  const conditions: (boolean | null)[] = [];
  const lines = withActionsOnOneLine(template)
    .split("\n")
    .map((line, index) => {
      const actions = [...line.matchAll(action)].map(([, code = ""]) => code.trim());
      const before = conditions.slice();
      for (const code of actions) follow(code, conditions, values);
      if (line.replace(action, "").trim() === "" || before.includes(false)) return "";
      if (!before.includes(null)) return fillIn(line, values);
      undecided.set(index + 1, line);
      return "";
    });
  return { text: lines.join("\n"), undecided };
}

/** Replaces each reference to a value, and marks every other action as unknown. */
export function fillIn(text: string, values: ChartValues): string {
  return text.replace(action, (_, code: string) => {
    const [, path, fallback] =
      /^\$?\.Values\.([\w.]+)(?: *\| *default +"?([\w.]+)"?)?(?: *\| *(?:quote|int))?$/.exec(code.trim()) ?? [];
    const value = path === undefined ? undefined : values(path) || fallback;
    // Anything but a word could change the structure around it.
    return value !== undefined && /^\w[\w.-]*$/.test(value) ? value : unknown;
  });
}

function withActionsOnOneLine(template: string): string {
  return template.replace(action, (found) => found.replaceAll("\n", " ") + found.replace(/[^\n]/g, ""));
}

function follow(code: string, conditions: (boolean | null)[], values: ChartValues): void {
  if (code === "end") conditions.pop();
  else if (/^(?:if|with|range|define|block)\b/.test(code)) conditions.push(truthOf(code, values));
  else if (/^else\b/.test(code)) {
    const last = conditions.pop() ?? null;
    conditions.push(last === null || code !== "else" ? null : !last);
  }
}

function truthOf(code: string, values: ChartValues): boolean | null {
  const [, not, path] = /^(?:if|with) +(not +)?\$?\.Values\.([\w.]+)$/.exec(code) ?? [];
  const value = path === undefined ? undefined : values(path);
  return value === undefined ? null : /^(?:false|0|)$/.test(value) === (not !== undefined);
}
