import { categoryCount } from "./kind-groups.ts";

type Theme = ReturnType<typeof readTheme>;

let current: Theme | null = null;
const dark = window.matchMedia("(prefers-color-scheme: dark)");

/**
 * Colours of the page, from the custom properties of its style sheet: canvases follow the light and the dark theme with
 * it.
 */
export function theme(): Theme {
  current ??= readTheme();
  return current;
}

export function onThemeChange(listener: () => void, until: AddEventListenerOptions): void {
  const onChange = () => {
    current = null;
    listener();
  };
  dark.addEventListener("change", onChange, until);
}

function readTheme() {
  const style = getComputedStyle(document.documentElement);
  const colour = (name: string) => style.getPropertyValue(`--${name}`).trim();
  return {
    isDark: dark.matches,
    ink: colour("ink"),
    muted: colour("muted"),
    line: colour("line"),
    surface: colour("surface"),
    accent: colour("accent"),
    open: colour("open"),
    forwarded: colour("forwarded"),
    refused: colour("refused"),
    culled: colour("culled"),
    cut: colour("cut"),
    /** The colour that highlights differences between two compared runs. */
    difference: colour("difference"),
    /** A sequential colour scale, from low to high. */
    scale: gradient([1, 2, 3, 4, 5].map((step) => colour(`scale-${step}`))),
    series: Array.from({ length: categoryCount }, (_, index) => colour(`series-${index + 1}`)),
  };
}

export const scaleSteps = 32;

/** `scaleSteps` colours between hexadecimal ones. */
function gradient(stops: readonly string[]): string[] {
  const channels = stops.map((stop) => [1, 3, 5].map((at) => Number.parseInt(stop.slice(at, at + 2), 16)));
  return Array.from({ length: scaleSteps }, (_, step) => {
    const place = (step / (scaleSteps - 1)) * (stops.length - 1);
    const low = Math.min(stops.length - 2, Math.floor(place));
    const mixed = [0, 1, 2].map((channel) => {
      const [a, b] = [channels[low]?.[channel] ?? 0, channels[low + 1]?.[channel] ?? 0];
      return Math.round(a + (b - a) * (place - low));
    });
    return `rgb(${mixed.join(" ")})`;
  });
}
