import { exactDuration } from "../../kernel/units.ts";
import { parseTime } from "./clock-text.ts";
import type { View } from "./view.ts";

/** The part of a view that is encoded in the address: `#t=3.2s&node=17&link=3-17&key=store:4&from=1s&to=5s`. */
export function viewOfAddress(hash: string): Partial<View> {
  const parameters = new URLSearchParams(hash.replace(/^#/, ""));
  const time = (name: string) => parseTime(parameters.get(name) ?? "");
  const [at, from, to] = [time("t"), time("from"), time("to")];
  const node = /^\d+$/.exec(parameters.get("node") ?? "");
  const link = /^(\d+)-(\d+)$/.exec(parameters.get("link") ?? "");
  const key = parameters.get("key");
  return {
    ...(at === null ? {} : { time: at }),
    ...(from === null || to === null || from >= to ? {} : { from, to }),
    ...(node === null ? {} : { node: Number(node[0]) }),
    ...(link === null ? {} : { link: [Number(link[1]), Number(link[2])] as const }),
    ...(key === null ? {} : { key }),
  };
}

/** The inverse; the visible part is left out where it is the whole run. */
export function addressOfView({ time, from, to, node, link, key }: View, end: number): string {
  const short = (moment: number) => exactDuration(Math.round(moment)).replace(" ", "");
  const parts = [
    `t=${short(time)}`,
    ...(from === 0 && to === end ? [] : [`from=${short(from)}`, `to=${short(to)}`]),
    ...(node === null ? [] : [`node=${node}`]),
    ...(link === null ? [] : [`link=${link.join("-")}`]),
    ...(key === null ? [] : [`key=${encodeURIComponent(key).replaceAll("%3A", ":").replaceAll("%2F", "/")}`]),
  ];
  return `#${parts.join("&")}`;
}
