import { sum, sumBy } from "../../../kernel/sum.ts";
import { formatCount } from "../../../kernel/units.ts";
import { namesAxis } from "../../charts/axis.ts";
import type { Picture } from "../../charts/picture.ts";
import { colours } from "../../charts/style.ts";
import type { Report } from "../report.ts";
import { headingOf, measurementsOf, runConditions } from "./chart-parts.ts";

/** Over how many hops infos arrive, as shares of all arrivals; several seeds are counted together. */
export function hopsPicture(report: Report): Picture | null {
  const lists = measurementsOf(report).map(({ hops }) => hops);
  const length = Math.max(...lists.map((list) => list.findLastIndex((count) => count > 0) + 1));
  const hops = Array.from({ length }, (_, index) => sumBy(lists, (list) => list[index] ?? 0));
  const arrivals = sum(hops);
  if (arrivals === 0) return null;
  const points = hops.map((count, x) => ({ x, y: count / arrivals }));
  const title = "hops per delivery";
  const together = lists.length > 1 ? ` in ${lists.length} seeds together` : "";
  const later = sumBy(measurementsOf(report), ({ dissemination }) => dissemination.account?.afterEnd ?? 0);
  const omitted = later > 0 ? `, without ${formatCount(later)} after the end of the run` : "";
  return {
    file: "hops",
    title,
    heading: headingOf(report, title),
    notes: [runConditions(report), `${formatCount(arrivals)} deliveries${together}${omitted}`],
    panels: [
      {
        x: {
          ...namesAxis(
            "hops",
            points.map(({ x }) => `${x}`),
          ),
          ...(hops[0] === 0 && { min: 0.5 }),
        },
        y: {
          title: "share of deliveries",
          quantity: "share",
          ...(later > 0 && { ownTitle: "deliveries within the run" }),
        },
        curves: [
          { label: "", name: report.scenario.name, points, kind: "bars", look: { colour: colours.first }, width: 0 },
        ],
      },
    ],
  };
}
