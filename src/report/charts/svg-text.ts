import type { SKRSContext2D } from "@napi-rs/canvas";
import { visibleText } from "../safe-text.ts";

const anchors: Readonly<Record<string, string>> = { center: "middle", right: "end", end: "end" };

/**
 * The canvas writes glyphs, each at a fixed place: "flood" gets a ligature that no search finds, and letters that the
 * font lacks are lost. So it draws a number for each text, and the returned function puts the texts into its SVG.
 */
export function keepingText(ctx: SKRSContext2D): (svg: string) => string {
  const texts: { text: string; anchor: string }[] = [];
  const fillText = ctx.fillText.bind(ctx);
  ctx.fillText = (text, x, y) => {
    const { textAlign } = ctx;
    ctx.textAlign = "left";
    fillText(`${texts.length}`, x, y);
    ctx.textAlign = textAlign;
    texts.push({ text: `${text}`, anchor: anchors[textAlign] ?? "start" });
  };
  return (svg) =>
    svg.replace(/<text ([^<>]*)>(\d+)<\/text>/g, (_, attributes: string, index: string) => {
      const { text = "", anchor = "start" } = texts[Number(index)] ?? {};
      const placed = attributes
        .replace(/, [\d., e-]{0,200}"/g, '"')
        .replace(/font-family="[^"]*/, "$&, Verdana, sans-serif");
      const escaped = visibleText(text).replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
      return `<text ${placed} text-anchor="${anchor}">${escaped}</text>`;
    });
}
