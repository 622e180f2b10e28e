import * as z from "zod";
import { readAxisUnit, readAxisValue } from "./axis-value.ts";
import { anyKeys, anyNumber, boolean, enumOf, listOf, mapping, oneOf, text, whole } from "./fields.ts";

/** Levels of a sweep are often numbers or switches. */
const label = oneOf({ text: text("a label"), number: anyNumber(), switch: boolean() }, (written) =>
  typeof written === "number" ? "number" : typeof written === "boolean" ? "switch" : "text",
);

const aValue = 'a number, or a value with its unit such as "200 ms", "99 %" or "1 MiB"';
const value = oneOf({ text: text(aValue), number: anyNumber() }, (written) =>
  typeof written === "number" ? "number" : readAxisValue(String(written)).size > 0 ? "text" : { expected: aValue },
);

const colourNames = "black grey gray red orange gold green teal cyan blue navy purple magenta pink brown".split(" ");
const colourError = { error: `expected a colour such as "#0072b2", in quotes, or one of ${colourNames.join(", ")}` };
const colour = z
  .string(colourError)
  .regex(new RegExp(`^(?:#(?:[0-9a-fA-F]{3}){1,2}|${colourNames.join("|")})$`), colourError);

const axis = mapping(
  {
    title: text("text").exactOptional().describe("The unit is added, unless the title ends with one in brackets."),
    scale: enumOf("linear", "log").exactOptional().describe("By default, the data decide."),
    min: value.exactOptional().describe("Where the axis starts."),
    max: value.exactOptional().describe("Where it ends."),
    unit: text("a unit")
      .refine((written) => readAxisUnit(written).size > 0, 'expected a unit such as "ms", or a step such as "200 ms"')
      .exactOptional()
      .describe("A unit such as `ms`, or a step to count in, such as `200 ms`."),
  },
  new Map([
    ...["range", "from", "to"].map((key) => [key, `unknown key "${key}"; use "min" and "max"`] as const),
    ["label", 'unknown key "label"; did you mean "title"?'],
  ]),
);

/** For all figures, or for one. */
const style = {
  width: whole(400, 4000).exactOptional().describe("Width in pixels (default 1200)."),
  height: whole(300, 4000).exactOptional().describe("Height in pixels (default: to suit the width)."),
  labels: anyKeys(label, "a mapping from series to labels").exactOptional().describe("New labels, by series."),
  colours: anyKeys(colour, "a mapping from series to colours").exactOptional().describe("Colours, by series."),
  order: listOf(label, "a list of series").exactOptional().describe("The series that come first."),
  hide: listOf(label, "a list of series")
    .exactOptional()
    .describe("Series to leave out, or `bands`, `marks` or `faults`."),
};

const figure = mapping({
  title: text("text").exactOptional().describe('Its heading; `""` for neither heading nor notes.'),
  x: axis.exactOptional().describe("The horizontal axis."),
  y: axis.exactOptional().describe("The vertical axis."),
  ...style,
});

const figureOrName = oneOf({ figure }, (written) =>
  written === null ? { expected: "its settings, or {} for none" } : "figure",
);

const figures = oneOf(
  {
    name: text("the name of a figure"),
    names: listOf(text("the name of a figure"), "a list of figures", 1),
    styled: anyKeys(figureOrName, "a list of figures, or a mapping from figures to their settings"),
  },
  (written) => (Array.isArray(written) ? "names" : typeof written === "string" ? "name" : "styled"),
);

/** `charts`. It changes no run, so it stays out of the resolved scenario and its digest. */
export const chartsSchema = mapping(
  {
    figures: figures
      .exactOptional()
      .describe(
        "The figures to write: their names, or each name with the settings below, as in `{ tail: { x: { max: 1 s } } }`.",
      ),
    title: text("text")
      .exactOptional()
      .describe(
        'Heading of the first chart, and a note on the others. `""` leaves out all headings and notes, for figures with their own captions.',
      ),
    titles: anyKeys(text("text"), "a mapping from chart names to headings")
      .exactOptional()
      .describe("Headings of single charts, by file name without the extension. They override `title`."),
    ...style,
  },
  new Map(["x", "y"].map((key) => [key, `an axis belongs to a figure, as in figures: { tail: { ${key}: … } }`])),
);

export type ChartSettings = z.output<typeof chartsSchema>;
export type FigureSettings = z.output<typeof figure>;
export type AxisSettings = z.output<typeof axis>;

/** The chosen figures in their order, each with its own settings. */
export function chosenFigures({ figures = [] }: ChartSettings): Map<string, FigureSettings> {
  const isNames = typeof figures === "string" || Array.isArray(figures);
  return new Map(isNames ? [figures].flat().map((name) => [name, {}]) : Object.entries(figures));
}
