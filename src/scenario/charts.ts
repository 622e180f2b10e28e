import type * as z from "zod";
import { anyKeys, mapping, text, whole } from "./fields.ts";

/** `charts`. It changes no run, so it stays out of the resolved scenario and its digest. */
export const chartsSchema = mapping({
  title: text("text")
    .exactOptional()
    .describe(
      'Heading of the first chart, and a note on the others. `""` leaves out all headings and notes, for figures with their own captions.',
    ),
  titles: anyKeys(text("text"), "a mapping from chart names to headings")
    .exactOptional()
    .describe("Headings of single charts, by file name without the extension. They override `title`."),
  width: whole(400, 4000)
    .exactOptional()
    .describe("Width in pixels (default 1200). Text keeps its size as long as the curves have room."),
  height: whole(300, 4000).exactOptional().describe("Height in pixels (default 700)."),
});

export type ChartSettings = z.output<typeof chartsSchema>;
