import { type ChartSettings, chosenFigures } from "./charts.ts";
import { metricByName } from "./metrics/catalog.ts";
import { metricSuggestion } from "./metrics/named.ts";
import { throwMistakes } from "./scenario-error.ts";
import { placeOf, type Written } from "./written.ts";

const ofReplay = "updates membership traffic messages connections hops age processors backlog".split(" ");

const fixedNames = [
  ..."topology updates busiest-node dissemination convergence overview tail detection membership bytes bandwidth".split(
    " ",
  ),
  ..."bandwidth-steady bandwidth.updates bandwidth.background bytes-per-update wire-rate".split(" "),
  ..."bytes-per-node hops components comparison time-and-bytes".split(" "),
  ...ofReplay.map((name) => `replay.${name}`),
];

/** Whether any command can draw it. Only a run tells the names of gauges and of panels. */
export function isFigureName(name: string): boolean {
  const parent = name.slice(0, Math.max(0, name.lastIndexOf(".")));
  const isPanel =
    ["topology", "bytes-per-node", "bytes-per-update", "time-and-bytes"].includes(parent) || metricByName.has(parent);
  return fixedNames.includes(name) || metricByName.has(name) || isPanel || /^gauge\../.test(name);
}

/** Throws `ScenarioError` if `charts` names a figure that no command draws. `written` reads the scenario's tree. */
export function checkFigureNames(charts: ChartSettings, written: () => Written): void {
  const fields = { figures: [...chosenFigures(charts).keys()], titles: Object.keys(charts.titles ?? {}) };
  const mistakes = Object.entries(fields).flatMap(([field, names]) =>
    names
      .filter((name) => !isFigureName(name))
      .map((name) => {
        const step = field === "figures" && Array.isArray(charts.figures) ? charts.figures.indexOf(name) : name;
        const problem = `charts.${field}: no figure is named ${JSON.stringify(name)}${hintFor(name)}`;
        return { place: placeOf(written(), ["charts", field, step]), problem };
      }),
  );
  throwMistakes(mistakes);
}

function hintFor(name: string): string {
  if (name.includes(",")) return "; a list needs brackets";
  const meant = /^(?:overlay|graph|network)s?$/.test(name) ? "topology" : name;
  return metricSuggestion(meant, fixedNames, `; known: ${fixedNames.join(", ")}, and the metrics`);
}
