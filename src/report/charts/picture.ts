import type { MetricUnit } from "../../scenario/metrics/catalog.ts";

/**
 * What a picture shows, as plain data: panels, each with its curves, bands and marks. Values are in base units
 * (nanoseconds, bytes, fractions of one); axes write them in units for people. `renderPng` and `renderSvg` draw it.
 */
export interface Picture {
  /** Name of the file, without folder and extension. */
  readonly file: string;
  /** Whether it is written as SVG too without being asked for. */
  readonly hasSvg?: boolean;
  /** What it shows, for captions and alternative texts. */
  readonly title: string;
  /** The heading, which may have several lines. */
  readonly heading: string;
  /** Lines below the heading. */
  readonly notes: readonly string[];
  /** In pixels; `pictureSize` unless given. */
  readonly size?: { readonly width?: number; readonly height?: number };
  readonly panels: readonly Panel[];
  /** How many panels stand side by side; 1 unless given. */
  readonly columns?: number;
  /** Begins the legend, which has an entry for each label of a curve. */
  readonly legendTitle?: string;
}

export interface Panel {
  readonly title?: string;
  readonly x: ChartAxis;
  readonly y: ChartAxis;
  /** Later ones lie on top of earlier ones. */
  readonly curves: readonly Curve[];
  readonly bands?: readonly Band[];
  readonly marks?: readonly Mark[];
  readonly labels?: readonly PointLabel[];
}

/** What an axis measures, in its base unit: a metric, or a number in a scenario. */
export type AxisQuantity = MetricUnit | "bit/s";

/**
 * A vertical axis ends at round numbers and, unless it is logarithmic, includes 0. A horizontal one ends where the
 * curves end.
 */
export interface ChartAxis {
  readonly title: string;
  readonly quantity: AxisQuantity;
  readonly logarithmic?: boolean;
  /** The axis starts here or lower, and ends at `to` or higher. */
  readonly from?: number;
  readonly to?: number;
  /** Instead of round numbers. A label of several lines is a list. */
  readonly ticks?: readonly { readonly value: number; readonly label: string | readonly string[] }[];
}

export interface Point {
  readonly x: number;
  /** NaN: a gap. */
  readonly y: number;
}

export interface Look {
  readonly colour: string;
  readonly dash?: readonly number[];
  readonly shape?: Shape;
}

export interface Shape {
  readonly style: "circle" | "rect" | "triangle" | "rectRot";
  /** The rotation, in degrees. */
  readonly turn: number;
}

export interface Curve {
  /** In the legend; "" for no entry, the same label as another for one entry together. */
  readonly label: string;
  readonly points: readonly Point[];
  readonly look: Look;
  /** A bound or the like, which comes last in the legend. */
  readonly isGuide?: boolean;
  /** Steps keep each value until the next point; dots have no line. */
  readonly kind: "line" | "steps" | "dots" | "bars";
  /** In pixels, of the line or the frame; 2 unless given. */
  readonly width?: number;
  /** Radius of the points in pixels; 0 unless given. */
  readonly radius?: number;
  /** Colour of the area below it, down to 0. */
  readonly area?: string;
  /** Stacked on the previous stacked curve. */
  readonly stacked?: boolean;
  /** The error of each point, vertical and horizontal. */
  readonly intervals?: readonly { readonly x?: Interval; readonly y?: Interval }[];
  /** Intervals as one shaded area instead of upright lines. */
  readonly shaded?: string;
}

export type Interval = readonly [number, number] | null;

/** A span of the x axis, shaded behind the curves and named above them. */
export interface Band {
  readonly from: number;
  readonly to: number;
  /** "" for none. */
  readonly label: string;
}

/** A place on the x axis with a text above it: a line across the panel, or a cross where something is missing. */
export interface Mark {
  readonly x: number;
  readonly label: string;
  readonly kind: "line" | "cross";
  readonly colour?: string;
}

/** A text beside a point. */
export interface PointLabel extends Point {
  readonly text: string;
  /** Pixels from the middle of the point to its edge. */
  readonly radius: number;
  /** Bold, where others are pale. */
  readonly isMain: boolean;
}
