import type { Run } from "../../report/run/report.ts";
import { visibleLine } from "../../report/safe-text.ts";
import type { MetricName } from "../../scenario/metrics/catalog.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Answer, Question } from "./answer.ts";
import type { DecidingCase } from "./probes/cases.ts";
import type { ConnectionHistory } from "./probes/connection-history.ts";
import type { Spread } from "./probes/spread.ts";
import type { ViewHistory } from "./probes/view-history.ts";
import { connectionText } from "./report/connection-text.ts";
import { decidingCaseText, viewText } from "./report/metric-text.ts";
import { nodeLabels, wordsForNodes } from "./report/node-label.ts";
import { arrivalText, spreadText } from "./report/spread-text.ts";

/**
 * What decided a metric, and how that came about: how an info spread, what happened between two nodes, or how views of
 * one changed.
 */
export interface ExplainedMetric {
  readonly decided: DecidingCase;
  readonly spread: Spread | null;
  /** The value that came to the node that was last: that of `spread`, or a newer one. */
  readonly arrived: Spread | null;
  readonly history: ConnectionHistory | null;
  readonly views?: ViewHistory;
  readonly text: string;
}

/**
 * Explains the value of a metric that `isExplainable`. Which case decided it is known only when the run has ended, and
 * following every case would not fit into memory, so a second run follows that one.
 */
export async function explainMetric(
  scenario: Scenario,
  metric: MetricName,
  ask: <Asked extends Question>(question: Asked) => Promise<Answer<Asked>>,
): Promise<ExplainedMetric | { readonly undecided: Run }> {
  const decided = await ask({ about: "metric", metric });
  if ("undecided" in decided) return decided;
  const label = nodeLabels(scenario);
  const head = visibleLine(decidingCaseText(decided, label));
  const { what } = decided.case;
  if (what.type === "connection") {
    const history = await ask({ about: "connection", nodes: what.nodes });
    const text = `${head}\n\n${connectionText(what.nodes, history, label)}`;
    return { decided, spread: null, arrived: null, history, text };
  }
  if (what.type === "view") {
    const views = await ask({ about: "views", subject: what.peer });
    const text = `${head}\n\n${viewText(what.peer, what.node, views, label)}`;
    return { decided, spread: null, arrived: null, history: null, views, text };
  }
  const { key, node, publishedAt, newerFrom } = what;
  const { spread, newer } = await ask({ about: "key", key, at: publishedAt, restarted: node, newerFrom });
  if (spread === null) throw new Error(`${key} was published in one run and not in the other`);
  const words = wordsForNodes(scenario);
  const textOf = (spread: Spread) =>
    spread.arrivals.some((arrival) => arrival.node === node)
      ? arrivalText(spread, node, label)
      : spreadText(spread, words, label);
  const arrived = newer ?? spread;
  const texts = [head, textOf(spread), ...(arrived === spread ? [] : [textOf(arrived)])];
  return { decided, spread, arrived, history: null, text: texts.join("\n\n").replace(/\n{3,}/g, "\n\n") };
}
