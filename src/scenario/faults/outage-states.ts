import { headingWords } from "../table/headings.ts";
import { cellText, failAt, type TableRow } from "../table/rows.ts";
import { show } from "../written.ts";

/** The column of an outage log that says whether a node is down or up. */
export interface StateColumn {
  readonly index: number;
  /** Throws `ScenarioError` for a word that means neither. */
  readonly isDown: (row: TableRow) => boolean;
}

const down =
  /\b(?<!\bnot? )(?:down|outage|off(?:line)?|un(?:available|reachable|healthy)|not ?ready|dead|fail(?:ed|ure)?|crash(?:ed)?|stop(?:ped)?|paused?|poweroff|shutdown|kill(?:ed)?|leave|left|removed?|disconnect(?:ed)?|(?:outage|fault) start)$/;
const up =
  /^(?:node |host )?(?:up|on(?:line)?|ok|available|reachable|healthy|ready|alive|running|active|operational|normal|good|in service)$/;

/** They end an outage in a log of events. Beside an end or a duration, they only describe it. */
const comesBack =
  /^(?:node |host )?(?:recover(?:ed|y)?|res(?:tore|olve|ume)d?|(?:(?:re)?(?:start|join|connect)|repair|add)(?:ed)?|power ?on|(?:outage|fault) end)$/;

/** Unlike "active" or "ok", these cannot describe an incident. */
const surelyUp = /^(?:up|online|available|reachable|healthy|alive)$/;

const [yes, no] = [/^(?:1|1 0|true|yes)$/, /^(?:0|0 0|false|no)$/];
const stateHeading = /^(?:new )?(?:event(?: type)?|state|status)$/;

/** Looks among `columns`, by their cells. `hasEnds`: the table has a column of ends or durations. */
export function stateColumn(
  header: TableRow,
  rows: readonly TableRow[],
  columns: readonly number[],
  hasEnds: boolean,
): StateColumn | undefined {
  const headingOf = (index: number) => headingWords(cellText(header, index)).replace(/^is /, "");
  const isNamed = (index: number) => stateHeading.test(headingOf(index));
  const isUp = (word: string) => up.test(word) || (!hasEnds && comesBack.test(word));
  for (const index of columns.toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)))) {
    const heading = headingOf(index);
    if (/^(?:old|prev|from)/.test(heading)) continue;
    const wordIn = (row: TableRow) => headingWords(cellText(row, index));
    const words = [...new Set(rows.map(wordIn))];
    const filled = words.filter(Boolean);
    if (filled.length > 1 && filled.every((word) => yes.test(word) || no.test(word))) {
      const isYes = (row: TableRow) => yes.test(wordIn(row) || failAt(row, index, "expected 1 or 0, found nothing"));
      if (up.test(heading) || heading === "down")
        return { index, isDown: (row) => isYes(row) === (heading === "down") };
      // The Failure Trace Archive writes 1 for up, and Google's cluster traces write 1 for down. Beside an end,
      // a status may be that of a ticket.
      if (hasEnds ? heading === "event type" : isNamed(index))
        failAt(header, index, 'does 1 or true mean up or down? Call this column "up" or "down"');
    }
    // Beside an end, a column of notes may happen to have a few such words.
    if (hasEnds && !isNamed(index) && !words.every((word) => isUp(word) || down.test(word))) continue;
    const hasDowns = words.some((word) => down.test(word));
    const saysUp = isNamed(index) && filled.length > 1 && words.some((word) => surelyUp.test(word));
    if (!saysUp && !(hasDowns && (words.some(isUp) || (!hasEnds && isNamed(index))))) continue;
    const isDown = (row: TableRow) => {
      if (isUp(wordIn(row))) return false;
      return down.test(wordIn(row)) || failAt(row, index, `expected down or up, found ${show(cellText(row, index))}`);
    };
    return { index, isDown };
  }
  return undefined;
}
