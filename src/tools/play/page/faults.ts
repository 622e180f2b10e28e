import { exactDuration } from "../../../kernel/units.ts";
import { button, make } from "../../../report/web/dom.ts";
import { addFault, fieldValue, halvesIn, halvesOf, writtenItems } from "../edits.ts";
import { withoutValueAt } from "../yaml-splice.ts";
import { type ApplyEdit, type PlayPanel, withUnit } from "./settings.ts";

export interface FaultPanel extends PlayPanel {
  /** Lists the scenario's faults, each with a button that removes it. */
  list(faults: readonly string[]): void;
  /** Handles a click on a node of the picture. */
  onNodeClick(event: Event): void;
}

export function makeFaults(apply: ApplyEdit): FaultPanel {
  const [at, length] = [make("input"), make("input", { title: 'a duration, or "never" for a lasting partition' })];
  const node = make("input", { type: "number", min: 1, value: 2, "aria-label": "node to crash" });
  const byClick = make("input", { type: "checkbox", checked: true });
  const list = make("ul", { class: "chips", "aria-label": "faults" });
  let nodes = 0;
  const timeIn = (input: HTMLInputElement) => withUnit(input.value, "s");
  const crashNode = (id: number, mayRevive: boolean) =>
    apply((text) => {
      const index = writtenItems(text, "faults").findIndex(({ crash, restart }) => crash === id && !restart);
      if (index < 0) return addFault(text, { crash: id, at: timeIn(at) });
      if (!mayRevive) throw new Error(`Node ${id} crashes already.`);
      return withoutValueAt(text, ["faults", index]);
    });
  const crash = button("Crash node", "crash this node", () => crashNode(Number(node.value), false));
  const partition = button("Partition", "split the cluster in half", () =>
    apply((text) => {
      const isHalves = halvesIn(text);
      const same = writtenItems(text, "faults").findIndex((it) => isHalves(it.partition) && it.at === timeIn(at));
      return addFault(withoutValueAt(text, ["faults", same]), {
        partition: halvesOf(Number(fieldValue(text, "cluster.nodes")) || nodes),
        at: timeIn(at),
        ...(["", "never"].includes(timeIn(length)) ? {} : { for: timeIn(length) }),
      });
    }),
  );
  const chip = (text: string, index: number) => {
    const remove = button("×", `remove ${text}`, () => {
      apply((scenario) => withoutValueAt(scenario, ["faults", index]));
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
      // A default value gives way to whatever the visitor has typed.
      at.defaultValue = exactDuration(outline.fault.at);
      length.defaultValue = exactDuration(outline.fault.length);
    },
    list(faults) {
      const chips = faults.map(chip);
      // A button that is replaced while it is pressed loses the click.
      if (chips.map((one) => one.textContent).join("") !== list.textContent) list.replaceChildren(...chips);
    },
    onNodeClick(event) {
      if (!byClick.checked) return;
      event.preventDefault();
      crashNode((event as CustomEvent<number>).detail, true);
    },
  };
}
