import { BarController, BarElement, Chart, Legend, SubTitle, Title } from "chart.js";
import { figureTables } from "../charts/csv.ts";
import { pageConfig } from "../charts/page.ts";
import type { Picture } from "../charts/picture.ts";
import { pixelSize } from "../charts/style.ts";
import { button, make } from "./dom.ts";

Chart.register(BarController, BarElement, Legend, SubTitle, Title);

/** Buttons that save a chart as the command line would. `describe` gives it as it is shown at the moment. */
export function downloadButtons(title: string, describe: () => Picture, tables = ["points"]): HTMLElement {
  const csv = (rows: string) => {
    const table = figureTables(describe()).find((one) => one.rows === rows);
    if (table) save(table.name, new Blob([table.text()], { type: "text/csv" }));
  };
  return make(
    "span",
    { class: "downloads" },
    button("PNG", `save the picture of ${title}`, () => savePng(describe())),
    ...tables.map((rows, index) =>
      button(index === 0 ? "CSV" : `${rows} CSV`, `save the ${rows} of ${title}`, () => csv(rows)),
    ),
  );
}

function savePng(picture: Picture): void {
  const canvas = make("canvas", pixelSize(picture));
  const chart = new Chart(canvas, pageConfig(picture));
  canvas.toBlob((png) => {
    chart.destroy();
    if (png !== null) save(`${picture.file}.png`, png);
  });
}

export function save(name: string, content: Blob): void {
  make("a", { href: URL.createObjectURL(content), download: name }).click();
}
