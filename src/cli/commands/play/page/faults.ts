import { exactDuration } from "../../../../kernel/units.ts";
import { button, make } from "../../../../report/web/dom.ts";
import { addFault, halvesOf, removeFault, type ScenarioEdit, writtenFaults } from "../edits.ts";
import { type PlayPanel, withUnit } from "./settings.ts";

export interface FaultPanel extends PlayPanel {
  /** Lists the scenario's faults, each with a button that removes it. */
  list(faults: readonly string[]): void;
  /** Handles a click on a node of the picture. */
  onNodeClick(event: Event): void;
}

export function makeFaults(apply: (edit: ScenarioEdit) => void): FaultPanel {
  const [at, length] = [make("input"), make("input", { title: 'a duration, or "never" for a lasting partition' })];
  const node = make("input", { type: "number", min: 1, value: 2, "aria-label": "node to crash" });
  const byClick = make("input", { type: "checkbox", checked: true });
  const list = make("ul", { class: "chips", "aria-label": "faults" });
  let nodes = 0;
  const timeIn = (input: HTMLInputElement) => withUnit(input.value, "s");
  const toggleCrash = (id: number) =>
    apply((document) => {
      const index = writtenFaults(document).findIndex(({ crash }) => crash === id);
      if (index >= 0) removeFault(document, index);
      else addFault(document, { crash: id, at: timeIn(at) });
    });
  const crash = button("Crash node", "crash this node, or undo its crash", () => toggleCrash(Number(node.value)));
  const partition = button("Partition", "split the cluster in half", () =>
    apply((document) => {
      const same = writtenFaults(document).findIndex((fault) => "partition" in fault && fault.at === timeIn(at));
      if (same >= 0) removeFault(document, same);
      addFault(document, {
        partition: halvesOf(nodes),
        at: timeIn(at),
        ...(["", "never"].includes(timeIn(length)) ? {} : { for: timeIn(length) }),
      });
    }),
  );
  const chip = (text: string, index: number) => {
    const remove = button("×", `remove ${text}`, () => {
      apply((document) => removeFault(document, index));
      partition.focus();
    });
    return make("li", {}, make("span", {}, text), remove);
  };
  const line = (...parts: HTMLElement[]) => make("div", { class: "fault-line" }, ...parts);
  return {
    element: make(
      "section",
      {},
      line(make("h2", {}, "Faults"), make("label", {}, "start at", at)),
      line(partition, make("label", {}, "heals after", length)),
      line(crash, node),
      make("label", {}, byClick, "clicking a node crashes it"),
      list,
    ),
    show(outline) {
      nodes = outline.nodes;
      node.max = `${nodes}`;
      const quarter = Math.round(outline.duration / 4);
      const rounded = quarter - (quarter % 1e9) || quarter;
      // A default value gives way to whatever the visitor has typed.
      for (const input of [at, length]) input.defaultValue = exactDuration(rounded);
    },
    list: (faults) => list.replaceChildren(...faults.map(chip)),
    onNodeClick(event) {
      if (!byClick.checked) return;
      event.preventDefault();
      toggleCrash((event as CustomEvent<number>).detail);
    },
  };
}
