import { exactDuration } from "../../kernel/units.ts";
import { parseTime } from "./clock-text.ts";
import type { NodeColour, View } from "./view.ts";

const named = (hash: string) => new URLSearchParams(hash.slice(1));

/** What an address such as `#t=3.2s&node=17&key=store:4&published=3s` says of a view. */
export function viewOfAddress(hash: string): Partial<View> {
  const parameters = named(hash);
  const [time, from, to, published, speed] = ["t", "from", "to", "published", "speed"].map((name) =>
    parseTime(parameters.get(name) ?? ""),
  );
  const link = /^(\d+)-(\d+)$/.exec(parameters.get("link") ?? "");
  const view: { [Name in keyof View]?: View[Name] | null | undefined } = {
    time,
    ...(from != null && to != null && from < to && { from, to }),
    node: Number(/^\d+$/.exec(parameters.get("node") ?? "")) || null,
    link: link && [Number(link[1]), Number(link[2])],
    key: parameters.get("key"),
    published,
    colour: parameters.get("colour") as NodeColour | null,
    isByPath: parameters.has("path") ? parameters.get("path") === "true" : null,
    speed: speed || null,
  };
  return Object.fromEntries(Object.entries(view).filter(([, value]) => value !== null));
}

/** The inverse, without what is as `usual`. */
export function addressOfView(view: View, usual: View): string {
  const { time, from, to, node, link, key, published, colour, isByPath, speed } = view;
  const short = (moment: number) => exactDuration(Math.round(moment)).replace(" ", "");
  return addressOf({
    t: short(time),
    ...((from !== usual.from || to !== usual.to) && { from: short(from), to: short(to) }),
    ...(node !== null && { node: String(node) }),
    ...(link !== null && { link: link.join("-") }),
    ...(key !== null && { key, published: short(published) }),
    ...(colour !== usual.colour && { colour }),
    ...(isByPath !== usual.isByPath && { path: String(isByPath) }),
    ...(speed !== null && { speed: short(speed) }),
  });
}

function addressOf(parts: Record<string, string>): string {
  return `#${new URLSearchParams(parts)}`.replaceAll("%3A", ":").replaceAll("%2F", "/");
}

/** Keeps fields and the address in step. `show` is called at once, and after each change of either. */
export function keepInAddress(fields: Record<string, HTMLInputElement | HTMLSelectElement>, show: () => void): void {
  const all = Object.entries(fields).map(([name, field]) => {
    const property = field.type === "checkbox" ? "checked" : "value";
    const read = () => String(Reflect.get(field, property));
    return { name, field, property, read, usual: read() };
  });
  const restore = () => {
    for (const { name, field, property, read, usual } of all)
      for (const text of [named(location.hash).get(name) ?? usual, usual]) {
        Reflect.set(field, property, property === "checked" ? text === "true" : text);
        // A menu refuses a value that it does not offer.
        if (read() === text) break;
      }
    show();
  };
  const write = () => {
    const changed = all.filter(({ read, usual }) => read() !== usual).map(({ name, read }) => [name, read()]);
    history.replaceState(null, "", addressOf(Object.fromEntries(changed)));
    show();
  };
  for (const { field } of all) field.addEventListener("input", write);
  window.addEventListener("hashchange", restore);
  restore();
}

/** Sets a field as a user would. */
export function enter(field: HTMLInputElement | HTMLSelectElement, value: string): void {
  field.value = value;
  field.dispatchEvent(new Event("input"));
}
