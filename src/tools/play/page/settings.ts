import { parseTime } from "../../../report/web/clock-text.ts";
import { make } from "../../../report/web/dom.ts";
import { fieldValue, type ScenarioEdit, setField, setNodes, setPreset } from "../edits.ts";
import type { PlaygroundData, PlayOutline } from "../messages.ts";
import { hasDraft } from "./undo.ts";

interface Setting {
  readonly field: string;
  readonly label: string;
  readonly choices?: readonly string[];
  /** The positions of its slider. Any other value can be typed. */
  readonly steps?: readonly number[];
  /** Added to a bare number. */
  readonly unit?: string;
}

const selfOrganizing = "self-organizing";

/** A setting that the scenario's protocol or network does not have is hidden. */
export const playSettings: readonly Setting[] = [
  { field: "protocol.preset", label: "protocol", choices: [] },
  { field: "cluster.overlay", label: "topology", choices: [] },
  { field: "cluster.nodes", label: "nodes", steps: [3, 5, 10, 16, 25, 36, 50, 64, 100, 150, 200] },
  { field: "network.sites.latency", label: "latency", steps: [0.1, 0.5, 1, 2, 5, 10, 20, 50, 100, 200], unit: "ms" },
  { field: "network.loss", label: "packet loss", steps: [0, 0.1, 0.5, 1, 2, 5, 10, 20, 30], unit: "%" },
  { field: "duration", label: "duration", steps: [10, 20, 30, 60, 120], unit: "s" },
  { field: "protocol.batchDelay", label: "batch delay", steps: [0, 1, 5, 10, 20, 50, 100, 500], unit: "ms" },
  { field: "protocol.maxHops", label: "max hops", steps: [2, 3, 4, 5, 6, 8, 10] },
  { field: "protocol.highWaterStamps", label: "stamps", choices: ["full", "delta"] },
  { field: "protocol.gossipNodes", label: "fan-out", steps: [1, 2, 3, 4, 5, 6, 8] },
  { field: "protocol.gossipInterval", label: "interval", steps: [20, 50, 100, 200, 500, 1000], unit: "ms" },
  { field: "protocol.retransmitMult", label: "retransmits", steps: [1, 2, 3, 4, 5, 6, 8] },
  { field: "seed", label: "seed", steps: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] },
];

export interface PlayPanel {
  readonly element: HTMLElement;
  show(outline: PlayOutline): void;
}

/** `control` is the field of a setting, and is absent for a fault. */
export type ApplyEdit = (edit: ScenarioEdit, control?: string, isSlider?: boolean) => void;

export function makeSettings({ presets, shapes }: PlaygroundData, apply: ApplyEdit): PlayPanel {
  const protocolOf = (preset: unknown) => Object.values(presets).findIndex((names) => names.includes(String(preset)));
  const changed = (text: string, field: string, value: string) => {
    // Without a preset, a scenario runs the first protocol.
    if (field === "protocol.preset")
      return setPreset(text, value, Math.max(0, protocolOf(fieldValue(text, field))) === protocolOf(value));
    if (field === "cluster.nodes" && /^\d{1,4}$/.test(value)) return setNodes(text, Number(value));
    // The shape that is written keeps its settings.
    return fieldValue(text, `${field}.kind`) === value ? text : setField(text, field, value);
  };
  const listed: Record<string, string[]> = {
    "protocol.preset": Object.values(presets).flat(),
    "cluster.overlay": [selfOrganizing, ...shapes],
  };
  const rows = playSettings.map((setting) => {
    const choices = listed[setting.field] ?? setting.choices;
    const onChange = (value: string, isSlider = false) =>
      apply((text) => changed(text, setting.field, value), setting.field, isSlider);
    return choices === undefined ? sliderRow(setting, onChange) : choiceRow(setting, choices, onChange);
  });
  return {
    element: make("div", { role: "group", "aria-label": "settings" }, ...rows.map(({ element }) => element)),
    show(outline) {
      for (const row of rows) row.show(outline);
    },
  };
}

function rowOf({ field, label }: Setting, ...controls: HTMLElement[]): HTMLElement {
  return make(
    "div",
    { class: "setting", hidden: true },
    make("label", { for: field, title: field }, label),
    ...controls,
  );
}

function choiceRow(setting: Setting, choices: readonly string[], onChange: (value: string) => void): PlayPanel {
  const other = make("option", { value: "", disabled: true, hidden: true }, "as in the YAML");
  const select = make("select", { id: setting.field }, other, ...choices.map((choice) => make("option", {}, choice)));
  select.addEventListener("change", () => onChange(select.value));
  const element = rowOf(setting, select);
  return {
    element,
    show({ values }) {
      const value = values[setting.field] ?? "";
      element.hidden = value === "" && setting.field !== "cluster.overlay";
      select.value = choices.includes(value) ? value : "";
    },
  };
}

function sliderRow(setting: Setting, onChange: (value: string, isSlider: boolean) => void): PlayPanel {
  const { field, label, steps = [], unit } = setting;
  const slider = make("input", { type: "range", min: 0, max: steps.length - 1, "aria-label": `${label} slider` });
  const input = make("input", { id: field, spellcheck: "false", autocomplete: "off" });
  const write = (value: string) => Object.assign(input, { value, defaultValue: value });
  const commit = (text: string, isSlider: boolean) => onChange(write(withUnit(text, unit)).value, isSlider);
  slider.addEventListener("input", () => commit(`${steps[Number(slider.value)]}`, true));
  // Firefox sends no `change` for a value that was undone and is typed again.
  const commitDraft = () => hasDraft(input) && commit(input.value, false);
  for (const type of ["change", "blur"]) input.addEventListener(type, commitDraft);
  input.addEventListener("keydown", ({ key }) => key === "Enter" && commitDraft());
  const element = rowOf(setting, slider, input);
  return {
    element,
    show({ values }) {
      const value = values[field];
      // A fixed overlay never tightens, so the hop limit would do nothing.
      element.hidden =
        value === undefined || (field === "protocol.maxHops" && values["cluster.overlay"] !== selfOrganizing);
      if (value === undefined || hasDraft(input)) return;
      write(value);
      slider.value = `${steps.findLastIndex((step) => step <= numberIn(value, unit))}`;
      slider.setAttribute("aria-valuetext", value);
    },
  };
}

export function withUnit(text: string, unit: string | undefined): string {
  return unit !== undefined && /^[\d.]+$/.test(text.trim()) ? `${text.trim()} ${unit}` : text.trim();
}

function numberIn(value: string, unit: string | undefined): number {
  return unit?.endsWith("s") ? (parseTime(value) ?? 0) / (parseTime(`1 ${unit}`) ?? 1) : Number.parseFloat(value);
}
