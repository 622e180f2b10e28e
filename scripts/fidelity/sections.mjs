import { recordedCases } from "./cases.mjs";
import { joiningMetrics, steadyMetrics } from "./metrics.mjs";
import { fits, spread } from "./verdict.mjs";

/**
 * What is compared, one section a table: recorded and simulated runs side by side. `results` are the runs by case; cases without any are
 * left out.
 */
export function comparedSections(recordings, results) {
  const cases = recordedCases.filter(({ id }) => results[id] !== undefined);
  const joining = cases
    .filter(({ start }) => start === "in phase")
    .map((one) => ({
      id: `joining ${one.id}`,
      title: `Joining: ${one.title}`,
      ...compared(
        joiningMetrics,
        recordings.joining.filter(({ nodes }) => nodes === one.nodes),
        results[one.id].map((run) => run.joining).filter((run) => run !== null),
        false,
      ),
    }));
  const steady = cases.flatMap((one) => {
    const recorded = recordings.steady.filter(({ nodes, start }) => nodes === one.nodes && start === one.start);
    const simulated = results[one.id].map((run) => run.steady);
    const isTree = ({ edges }) => edges === one.nodes - 1;
    const section = (id, title, having, trees) => ({
      id: `steady ${id}`,
      title: `Steady state: ${title}`,
      ...compared(steadyMetrics, recorded.filter(having), simulated.filter(having), trees),
    });
    const everyTree = recorded.every(isTree) && simulated.every(isTree);
    const all = section(one.id, one.title, () => true, everyTree);
    // 27 nodes have as many graphs as runs.
    if (everyTree || one.nodes > 9) return [all];
    const counts = [...new Set(recorded.map(({ edges }) => edges))].sort((a, b) => a - b);
    const byEdges = counts.map((count) =>
      section(
        `${one.id}, ${count} edges`,
        `${one.title}, runs with ${count} edges`,
        ({ edges }) => edges === count,
        count === one.nodes - 1,
      ),
    );
    return [all, ...byEdges];
  });
  return [...joining, ...steady];
}

function compared(metrics, recorded, simulated, isTree) {
  const rows = metrics.map(({ name, of, rule, tree }) => {
    const was = spread(recorded.map(of).filter((value) => value !== undefined));
    const is = spread(simulated.map(of));
    const applied = isTree && tree !== undefined ? tree : rule;
    return { name, recorded: was, simulated: is, rule: applied, fits: was && is && fits(applied, was, is) };
  });
  return { recordedRuns: recorded.length, simulatedRuns: simulated.length, rows };
}
