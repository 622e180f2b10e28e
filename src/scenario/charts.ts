import type * as z from "zod";
import { mapping, text, whole } from "./fields.ts";

/** `charts`. It changes no run, so it stays out of the resolved scenario and its digest. */
export const chartsSchema = mapping({
  title: text("text")
    .exactOptional()
    .describe('Heading of every chart. `""` leaves out the heading and the notes, for a figure with its own caption.'),
  width: whole(400, 4000)
    .exactOptional()
    .describe("Width in pixels (default 1200). Text keeps its size as long as the curves have room."),
  height: whole(300, 4000).exactOptional().describe("Height in pixels (default 700)."),
});

export type ChartSettings = z.output<typeof chartsSchema>;
