import type { Time } from "../../kernel/time.ts";
import { clockText, parseTime } from "./clock-text.ts";
import { button, make, selectMenu, setText } from "./dom.ts";
import type { Movement } from "./movement.ts";
import { colourNames, coloursOf } from "./node-colours.ts";
import { following } from "./opening.ts";
import type { RunModel } from "./run-model.ts";
import type { Shown } from "./stage.ts";
import type { ViewStore } from "./store.ts";
import type { NodeColour } from "./view.ts";

/** The row above the picture: time on the left, what to look at on the right. */
export function makeControls(store: ViewStore, runs: readonly RunModel[], movement: Movement, end: Time): Shown {
  const [play, time, speed] = [playButton(movement), clock(store, end), speedChoice(store)];
  const subjects = [colourChoice(store, runs), nodeField(store, runs), keyField(store, runs)];
  return {
    element: make(
      "div",
      { class: "controls", role: "group", "aria-label": "time and colours" },
      play.element,
      time.element,
      button("‹", "previous event ([)", () => movement.jump(-1)),
      button("›", "next event (])", () => movement.jump(1)),
      speed.element,
      button("−", "zoom out (-)", () => movement.zoom(2)),
      button("+", "zoom in (+)", () => movement.zoom(0.5)),
      button("all", "show the whole run (0)", movement.whole),
      make("span", { class: "space" }),
      ...subjects.map(({ element }) => element),
    ),
    show(view) {
      for (const part of [play, time, speed, ...subjects]) part.show(view);
    },
  };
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
  element.addEventListener("change", () => {
    const time = parseTime(element.value);
    element.setCustomValidity(time === null ? "Type a time such as 3.2 s, 800 ms or 12:35." : "");
    if (time !== null) store.update({ time: Math.min(end, time), isPlaying: false });
    element.reportValidity();
  });
  return field(element, () => clockText(store.view.time, store.view));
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
  const options = speeds.map(([label, value]) => make("option", { value }, label));
  const element = selectMenu("speed", [make("option", { value: "" }, "speed: auto"), ...options]);
  element.addEventListener("change", () => store.update({ speed: Number(element.value) || null }));
  return field(element, () => String(store.view.speed ?? ""));
}

function colourChoice(store: ViewStore, runs: readonly RunModel[]): Shown {
  const options = coloursOf(runs).map((value) => make("option", { value }, `colours: ${colourNames[value]}`));
  const element = selectMenu("colour nodes by", options);
  element.addEventListener("change", () => store.update({ colour: element.value as NodeColour, key: null }));
  element.append(make("option", { value: "", hidden: true }, "colours: update"));
  return field(element, () => (store.view.key === null ? store.view.colour : ""));
}

function nodeField(store: ViewStore, runs: readonly RunModel[]): Shown {
  const element = make("input", {
    type: "number",
    min: 1,
    max: Math.max(...runs.map(({ header }) => header.nodes)),
    placeholder: "node",
    "aria-label": "select a node",
  });
  element.addEventListener("change", () => {
    if (element.reportValidity()) store.update({ node: Number(element.value) || null, link: null });
  });
  return field(element, () => String(store.view.node ?? ""));
}

/** The maximum number of suggested keys. */
const maxOffered = 3000;

function keyField(store: ViewStore, runs: readonly RunModel[]): Shown {
  const element = make("input", {
    list: "keys",
    type: "search",
    placeholder: "follow a key",
    "aria-label": "follow a key",
    spellcheck: "false",
  });
  element.addEventListener("change", () =>
    store.update(following(runs, element.value.trim() || null, store.view.time)),
  );
  const keys = [...new Set(runs.flatMap(({ header }) => header.keys))];
  const list = make("datalist", { id: "keys" });
  const offer = () => list.append(...keys.slice(0, maxOffered).map((key) => make("option", { value: key })));
  element.addEventListener("focus", offer, { once: true });
  const { show } = field(element, () => store.view.key ?? "");
  return { element: make("span", { class: "keys" }, element, list), show };
}

/** A field that shows the view, except while somebody types into it. */
function field(element: HTMLInputElement | HTMLSelectElement, text: () => string): Shown {
  let isEdited = false;
  for (const type of ["input", "change", "blur"]) element.addEventListener(type, () => (isEdited = type === "input"));
  return {
    element,
    show({ isPlaying }) {
      // A running clock would move the caret of whoever is about to type.
      if (isEdited || element.value === text() || (isPlaying && document.activeElement === element)) return;
      element.value = text();
      element.setCustomValidity("");
    },
  };
}
