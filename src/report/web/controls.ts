import type { Time } from "../../kernel/time.ts";
import { clockText, parseTime } from "./clock-text.ts";
import { button, make, setText } from "./dom.ts";
import type { Movement } from "./movement.ts";
import { categoriesOf, colourNames } from "./node-colours.ts";
import type { RunModel } from "./run-model.ts";
import type { Shown } from "./stage.ts";
import type { ViewStore } from "./store.ts";
import type { NodeColour } from "./view.ts";

/** The row above the picture: time on the left, what to look at on the right. */
export function makeControls(store: ViewStore, run: RunModel, movement: Movement, end: Time): Shown {
  const parts = [
    playButton(movement),
    clock(store, end),
    plain(button("‹", "previous event ([)", () => movement.jump(-1))),
    plain(button("›", "next event (])", () => movement.jump(1))),
    speedChoice(store),
    plain(button("−", "zoom out (-)", () => movement.zoom(2))),
    plain(button("+", "zoom in (+)", () => movement.zoom(0.5))),
    plain(button("all", "show the whole run (0)", movement.whole)),
    plain(make("span", { class: "space" })),
    colourChoice(store, run),
    nodeField(store, run),
    keyField(store, run),
  ];
  return {
    element: make(
      "div",
      { class: "controls", role: "group", "aria-label": "time and colours" },
      ...parts.map(({ element }) => element),
    ),
    show(view) {
      for (const part of parts) part.show(view);
    },
  };
}

function plain(element: HTMLElement): Shown {
  return { element, show() {} };
}

function playButton({ toggle }: Movement): Shown {
  const element = button("▶", "play (space)", toggle);
  element.classList.add("play");
  return {
    element,
    show({ isPlaying }) {
      const label = isPlaying ? "pause (space)" : "play (space)";
      setText(element, isPlaying ? "⏸" : "▶");
      if (element.title === label) return;
      element.title = label;
      element.setAttribute("aria-label", label);
    },
  };
}

function clock(store: ViewStore, end: Time): Shown {
  const element = make("input", { class: "clock", "aria-label": "time", size: 9, spellcheck: "false" });
  const text = () => clockText(store.view.time, store.view.to - store.view.from);
  element.addEventListener("change", () => {
    const time = parseTime(element.value);
    if (time === null) element.value = text();
    else store.update({ time: Math.min(end, time), isPlaying: false });
  });
  return field(element, text);
}

const speeds: readonly (readonly [label: string, nanosecondsPerSecond: number])[] = [
  ["1 ms/s", 1e6],
  ["10 ms/s", 1e7],
  ["100 ms/s", 1e8],
  ["1 s/s", 1e9],
  ["10 s/s", 1e10],
  ["1 min/s", 6e10],
];

function speedChoice(store: ViewStore): Shown {
  const options = [["", "speed: auto"], ...speeds.map(([label, size]) => [String(size), label] as const)] as const;
  return plain(choice("speed", options, (value) => store.update({ speed: value === "" ? null : Number(value) })));
}

function colourChoice(store: ViewStore, run: RunModel): Shown {
  const colours = (Object.keys(colourNames) as NodeColour[]).filter(
    (colour) => (colour !== "known" || run.header.hasMembership) && (categoriesOf(run, colour)?.length ?? 2) > 1,
  );
  const element = choice(
    "colour nodes by",
    colours.map((name) => [name, `colours: ${colourNames[name]}`] as const),
    (value) => store.update({ colour: value as NodeColour, key: null }),
  );
  element.append(make("option", { value: "", hidden: true }, "colours: followed key"));
  return {
    element,
    show({ key, colour }) {
      const value = key === null ? colour : "";
      if (element.value !== value) element.value = value;
    },
  };
}

function nodeField(store: ViewStore, run: RunModel): Shown {
  const { nodes } = run.header;
  const element = make("input", {
    type: "number",
    min: 1,
    max: nodes,
    placeholder: "node",
    "aria-label": "select a node",
  });
  element.addEventListener("change", () => {
    const id = Number(element.value);
    store.update({ node: id >= 1 && id <= nodes ? id : null, link: null });
  });
  return field(element, () => String(store.view.node ?? ""));
}

/** The maximum number of suggested keys. */
const maxOffered = 3000;

function keyField(store: ViewStore, run: RunModel): Shown {
  const element = make("input", {
    list: "keys",
    type: "search",
    placeholder: "follow a key",
    "aria-label": "follow a key",
    spellcheck: "false",
  });
  element.addEventListener("change", () => {
    const text = element.value.trim();
    store.update({ key: text === "" ? null : text });
  });
  const list = make("datalist", { id: "keys" });
  const offer = () => list.append(...run.header.keys.slice(0, maxOffered).map((key) => make("option", { value: key })));
  element.addEventListener("focus", offer, { once: true });
  const { show } = field(element, () => store.view.key ?? "");
  return { element: make("span", { class: "keys" }, element, list), show };
}

/** A field that shows the view, except while somebody types into it. */
function field(element: HTMLInputElement, text: () => string): Shown {
  return {
    element,
    show() {
      if (document.activeElement !== element) element.value = text();
    },
  };
}

function choice(
  label: string,
  options: readonly (readonly [value: string, text: string])[],
  onChange: (value: string) => void,
): HTMLSelectElement {
  const element = make(
    "select",
    { "aria-label": label, title: label },
    ...options.map(([value, text]) => make("option", { value }, text)),
  );
  element.addEventListener("change", () => onChange(element.value));
  return element;
}
