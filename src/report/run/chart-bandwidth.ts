import { sum } from "../../kernel/sum.ts";
import type { BytesMeasurement } from "../../measure/measurements.ts";
import { isCockroachRun } from "../../measure/measurements.ts";
import { timeBands } from "../charts/bands.ts";
import type { Curve, Panel, Picture, Point } from "../charts/picture.ts";
import { colours } from "../charts/style.ts";
import { type ByteRates, byteRates, peakOf, protobufRates, stepWidth } from "./byte-rates.ts";
import { timeAxis } from "./chart-membership.ts";
import { headingOf, measurementsOf, runConditions, tableValues } from "./chart-parts.ts";
import type { Report } from "./report.ts";

/**
 * Bytes per second over the whole run, stacked by component, with the wire total as a line. Where the cold start dwarfs
 * what follows, a second picture shows only the settled part.
 */
export function bandwidthPictures(report: Report): Picture[] {
  const runs = measurementsOf(report);
  const width = stepWidth(runs);
  const rates = byteRates(runs, width);
  const { wire } = rates;
  if (wire.length === 0) return [];
  const draw = (file: string, title: string, from: number): Picture => {
    const isShown = ({ x }: Point) => x >= from;
    const protobuf = protobufRates(rates).filter(isShown);
    const onWire = wire.filter(isShown);
    const notes = [
      ...(runs.length > 1 ? [`mean of ${runs.length} seeds`] : []),
      ...tableValues(report, from > 0 ? "steady.wirePerSecond" : "bytes.wireRate"),
      `areas: payload${onWire.some(({ y }, index) => y < (protobuf[index]?.y ?? 0)) ? whyLess(report) : ""}`,
    ];
    const panel: Panel = {
      x: timeAxis,
      y: { title: "sent", quantity: "B/s" },
      curves: curvesOf(rates, isCockroachRun(runs[0])).map((curve) => ({
        ...curve,
        points: curve.points.filter(isShown),
      })),
      bands: timeBands([report]).flatMap((band) =>
        band.to <= from && band.from < from ? [] : { ...band, from: Math.max(band.from, from) },
      ),
    };
    const heading = headingOf(report, title);
    return { file, title, heading, notes: [runConditions(report), notes.join(" · ")], panels: [panel] };
  };
  const whole = draw("bandwidth", "wire bytes per second", 0);
  const from = Math.max(
    ...runs.map(({ bytes, settled }) => (settled.time === null ? Number.POSITIVE_INFINITY : (bytes.steady?.from ?? 0))),
  );
  const later = wire.filter(({ x }) => x >= from);
  const isDwarfed = from > 0 && later.length >= 6 && peakOf(later) > 0 && peakOf(wire) > 10 * peakOf(later);
  return isDwarfed ? [whole, draw("bandwidth-steady", "wire bytes per second once settled", from)] : [whole];
}

/**
 * Payload counts as a node sends it, the wire what leaves. Compression is known only in sum, and only for the measured
 * window.
 */
function whyLess(report: Report): string {
  const mayCompress = measurementsOf(report).some(
    ({ bytes }) => bytes.wire.compression < 0 || bytes.total < sumOfPayload(bytes.perSecond),
  );
  return mayCompress ? ", before compression and queueing" : ", some of it queued or never sent";
}

function sumOfPayload({ infos, stamps, identity, envelope }: BytesMeasurement["perSecond"]): number {
  return sum([infos, stamps, identity, envelope].flat());
}

function curvesOf({ wire, infos, stamps, identity, envelope }: ByteRates, hasStamps: boolean): Curve[] {
  const look = { colour: colours.ink };
  const component = { kind: "steps", look, width: 0.5, stacked: true } as const;
  return [
    { ...component, label: "infos", points: infos, area: colours.first },
    ...(hasStamps
      ? [
          { ...component, label: "high-water stamps", points: stamps, area: colours.second },
          { ...component, label: "identity", points: identity, area: colours.third },
        ]
      : []),
    { ...component, label: hasStamps ? "envelope" : "everything else", points: envelope, area: colours.fourth },
    {
      label: "total on the wire",
      points: wire,
      kind: "steps",
      look,
      width: wire.length > 100 ? 1.5 : 2.5,
    },
  ];
}
