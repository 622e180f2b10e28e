import type { Duration, Time } from "../../kernel/time.ts";
import { formatBytes, formatCount, formatDuration, formatPercent } from "../../kernel/units.ts";
import type { RecordingHeader } from "../../measure/recording/recording.ts";
import type { RunDataColumn } from "../html/run-data.ts";
import { clockText } from "./clock-text.ts";
import { deliveryTimes, timeToReach } from "./deliveries.ts";
import { make } from "./dom.ts";
import { type LinkPhase, linksAt } from "./link-phases.ts";
import { slowMotionOf } from "./opening.ts";
import { membershipSeries, type Points, type ReportedModel, trafficSeries, valueAt } from "./reported-series.ts";
import type { RecordedArrival, RecordedConnection, Version } from "./run-model.ts";
import { lastAtOrBefore } from "./steps.ts";
import type { ViewStore } from "./store.ts";
import { afterglow, type View } from "./view.ts";

interface LinkEvent {
  readonly time: Time;
  readonly client: number;
  readonly server: number;
  readonly words: string;
}

function eventsOf(links: readonly RecordedConnection[]): LinkEvent[] {
  const events = links.flatMap(({ client, server, dialled, opened, ended, end, cause }) => [
    { time: dialled, words: `dials${cause === "call" ? "" : ` (${cause})`}`, client, server },
    { time: opened, words: "connected", client, server },
    { time: ended, words: end, client, server },
  ]);
  return events.filter(({ time }) => Number.isFinite(time)).sort((a, b) => a.time - b.time);
}

/** Details about the selected node, connection or key, at the current time. */
export class Inspector {
  readonly element = make("div", { class: "inspector" });
  readonly #model: ReportedModel;
  readonly #store: ViewStore;
  #arrivals: { readonly node: number; readonly all: readonly { version: Version; arrival: RecordedArrival }[] } | null =
    null;
  /** In the order of time. */
  readonly #events: readonly LinkEvent[];
  readonly #eventTimes: readonly Time[];
  readonly #membership: Points;
  readonly #traffic: Points;

  /** Which of several runs it is about. */
  readonly #title: HTMLElement | null;

  constructor(model: ReportedModel, store: ViewStore, isNamed: boolean) {
    this.#model = model;
    this.#store = store;
    this.#title = isNamed ? make("p", { class: "run-name" }, model.name) : null;
    this.#membership = membershipSeries(model);
    this.#traffic = trafficSeries(model, ["wire"]);
    this.#events = eventsOf(model.run.links);
    this.#eventTimes = this.#events.map(({ time }) => time);
  }

  show(view: View): void {
    const selected =
      view.link !== null
        ? this.#link(view, view.link)
        : view.node !== null
          ? this.#node(view, view.node)
          : this.#cluster(view);
    const focused = document.activeElement instanceof HTMLElement ? document.activeElement.dataset.goto : undefined;
    this.element.replaceChildren(
      ...(this.#title === null ? [] : [this.#title]),
      ...(view.key === null ? [] : this.#key(view, view.key)),
      ...selected,
    );
    // Buttons are recreated, so the focus has to be restored.
    if (focused !== undefined) this.element.querySelector<HTMLElement>(`[data-goto="${CSS.escape(focused)}"]`)?.focus();
  }

  #cluster({ time, from, to }: View): Node[] {
    const { run, data } = this.#model;
    const nodes = Array.from({ length: run.header.nodes }, (_, index) => index + 1);
    const states = nodes.map((node) => run.stateOf(node, time));
    const count = (state: string) => states.filter((each) => each === state).length;
    const open = run.links.filter(({ opened, ended }) => opened <= time && ended > time).length;
    const bytes = valueAt(this.#traffic, time) ?? 0;
    const faults = run.header.faults.filter((fault) => fault.from <= time && (fault.to === null || time < fault.to));
    return [
      ...(this.#title === null ? [make("h3", {}, `Cluster at ${clockText(time, to - from)}`)] : []),
      facts([
        [
          "nodes up",
          `${formatCount(count("up"))} of ${formatCount(run.header.nodes)}${count("paused") > 0 ? `, ${count("paused")} paused` : ""}`,
        ],
        ...(data.header.membership.length > 0
          ? [["membership known", formatPercent(valueAt(this.#membership, time) ?? 0)] as const]
          : []),
        ...(run.hasOverlay ? [["connections open", formatCount(open)] as const] : []),
        ["wire bytes", `${formatBytes(bytes)}/s`],
        ...faults.map(({ words }) => ["fault", words] as const),
      ]),
      ...(run.hasOverlay ? [make("h4", {}, "Latest connection events"), this.#latestEvents(time, to - from)] : []),
      ...(this.#title === null
        ? [
            make(
              "p",
              { class: "note" },
              `Select a node${run.hasOverlay ? " or a connection" : ""} in the picture for details.`,
            ),
          ]
        : []),
      ...thinnedNotes(run.header).map((words) => make("p", { class: "note" }, words)),
    ];
  }

  #latestEvents(time: number, span: number): HTMLElement {
    const latest = lastAtOrBefore(this.#eventTimes, time);
    // Two runs share the height of one.
    const count = this.#title === null ? 7 : 4;
    const events = this.#events.slice(Math.max(0, latest + 1 - count), latest + 1).reverse();
    const items = events.map((event) =>
      make(
        "li",
        {},
        make("time", {}, clockText(event.time, span)),
        " ",
        this.#goTo(event.client),
        " → ",
        this.#goTo(event.server),
        ` ${event.words}`,
      ),
    );
    return make("ol", { class: "events" }, ...items);
  }

  #node(view: View, node: number): Node[] {
    const { run, data } = this.#model;
    const { time, from, to } = view;
    const { sites, groups, releases, hasMembership } = run.header;
    const total = (name: RunDataColumn) => formatBytes(data.columns[name]?.[node - 1] ?? 0);
    const links = [...linksAt(run, time, afterglow(view))].flatMap(([phase, found]) =>
      found.filter(({ client, server }) => client === node || server === node).map((link) => ({ link, phase })),
    );
    if (this.#arrivals?.node !== node) this.#arrivals = { node, all: run.arrivalsAt(node) };
    const taken = this.#arrivals.all.filter(({ arrival }) => arrival.time <= time);
    const group = groups[run.column("nodeGroup")[node - 1] ?? 0] ?? "";
    return [
      make("h3", {}, `Node ${node}`, this.#close()),
      facts([
        ["state", run.stateOf(node, time)],
        ...(sites.length > 1 ? [["site", sites[run.column("nodeSite")[node - 1] ?? 0] ?? ""] as const] : []),
        ...(group === "" ? [] : [["group", group] as const]),
        ...(releases.length > 1 ? [["release", releases[run.releaseOf(node, time)] ?? ""] as const] : []),
        ...(hasMembership ? [["knows", `${run.knownBy(node, time)} of ${run.liveAt(time)} live nodes`] as const] : []),
        [
          "processor",
          `${formatPercent(run.busyShare(node, time))} busy, backlog ${formatDuration(run.backlogOf(node, time))}`,
        ],
        ["sends", `${formatBytes(run.sendingRate(node, time))}/s`],
        [data.header.measuredSpan, `${total("sentPerNode")} sent, ${total("receivedPerNode")} received`],
      ]),
      ...this.#history(view, node),
      ...(run.hasOverlay ? [make("h4", {}, `Connections (${links.length})`)] : []),
      make(
        "ul",
        { class: "events" },
        ...links.slice(0, 12).map(({ link, phase }) => this.#linkItem(link, phase, node)),
      ),
      make("h4", {}, "Latest updates"),
      make(
        "ol",
        { class: "events" },
        ...taken
          .slice(-10)
          .reverse()
          .map(({ version, arrival }) =>
            make(
              "li",
              {},
              make("time", {}, clockText(arrival.time, to - from)),
              " ",
              this.#followKey(run.header.keys[version.key] ?? ""),
              arrival.from === 0 ? " published here" : " from ",
              arrival.from === 0 ? null : this.#goTo(arrival.from),
            ),
          ),
      ),
    ];
  }

  /** What the node knew and sent over the visible part of the run. */
  #history(view: View, node: number): Node[] {
    const { run } = this.#model;
    const { hasMembership, nodes, frame } = run.header;
    const sent = rates(view, run.sentBy(node), frame);
    const most = Math.max(1, ...sent);
    return [
      ...(hasMembership
        ? [
            make("h4", {}, `Nodes known, of ${nodes}`),
            sparkline(view, { up: sampled(view, (time) => run.knownBy(node, time)), max: nodes }),
          ]
        : []),
      make("h4", {}, `Send rate, peak ${formatBytes(most)}/s`),
      sparkline(view, { up: sent, max: most }),
    ];
  }

  #linkItem(link: RecordedConnection, phase: LinkPhase, node: number): HTMLElement {
    const isClient = link.client === node;
    const other = isClient ? link.server : link.client;
    const show = make(
      "button",
      { type: "button", class: "plain", "data-goto": `link ${link.client} ${link.server}` },
      phase,
    );
    show.addEventListener("click", () => this.#store.update({ link: [link.client, link.server], node: null }));
    return make("li", {}, isClient ? "to " : "from ", this.#goTo(other), " ", show);
  }

  #link(view: View, [client, server]: readonly [number, number]): Node[] {
    const { time, from, to } = view;
    const { run } = this.#model;
    const attempts = run.links.filter((link) => link.client === client && link.server === server);
    const current = attempts.findLast(({ dialled }) => dialled <= time) ?? attempts[0];
    const [there, back] = [run.trafficOf(client, server), run.trafficOf(server, client)];
    const span = to - from;
    const { pairFrame } = run.header;
    const rate = ({ byFrame }: typeof there) =>
      `${formatBytes(((byFrame[Math.floor(time / pairFrame)] ?? 0) * 1e9) / pairFrame)}/s`;
    const [up, down] = [rates(view, there.byFrame, pairFrame), rates(view, back.byFrame, pairFrame)];
    const max = Math.max(1, ...up, ...down);
    return [
      make("h3", {}, "Connection ", this.#goTo(client), " → ", this.#goTo(server), this.#close()),
      facts([
        ...(current === undefined
          ? []
          : ([
              ["dialled", `${clockText(current.dialled, span)} (${current.cause})`],
              ["connected", Number.isFinite(current.opened) ? clockText(current.opened, span) : "never"],
              [
                "ended",
                Number.isFinite(current.ended)
                  ? `${clockText(current.ended, span)}: ${current.end}`
                  : "not before the end of the run",
              ],
            ] as const)),
        ...(attempts.length > 1 ? [["attempts", String(attempts.length)] as const] : []),
        [`${client} sent`, `${formatCount(there.messages)} messages, ${formatBytes(there.bytes)}; now ${rate(there)}`],
        [`${server} sent`, `${formatCount(back.messages)} messages, ${formatBytes(back.bytes)}; now ${rate(back)}`],
      ]),
      make("h4", {}, `Send rate, peak ${formatBytes(max)}/s: ${client} above, ${server} below`),
      sparkline(view, { up, down, max }),
    ];
  }

  #key({ time, from, to }: View, key: string): Node[] {
    const { run } = this.#model;
    const version = run.versionAt(key, time);
    if (version === null) return this.#unknownKey(key);
    const owed = deliveryTimes(this.#model, key, new Set([version])).get(version) ?? [];
    const times = owed.filter(Number.isFinite);
    const reached = lastAtOrBefore(times, time) + 1;
    const versions = run.versionsOf(key);
    const delayOf = (share: number) => {
      const took = timeToReach(version, owed, share);
      return took === null ? "–" : formatDuration(took);
    };
    const jump = (label: string, to: Version | undefined) => {
      const made = make("button", { type: "button", disabled: to === undefined, "data-goto": label }, label);
      made.addEventListener("click", () => to !== undefined && this.#store.update({ time: to.time, isPlaying: false }));
      return made;
    };
    const replay = make("button", { type: "button", "data-goto": "slow motion" }, "▶ slow motion");
    replay.addEventListener("click", () => this.#store.update(slowMotionOf(run, version)));
    const place = versions.indexOf(version);
    const stop = make("button", { type: "button", class: "close", "aria-label": "stop following the key" }, "×");
    stop.addEventListener("click", () => this.#store.update({ key: null }));
    return [
      make("h3", {}, "Key ", make("code", {}, key), stop),
      // Above the facts, whose height varies, so that the buttons stay in place and in sight.
      make(
        "p",
        { class: "buttons" },
        replay,
        jump("previous update", versions[place - 1]),
        jump("publication", version),
        jump("next update", versions[place + 1]),
      ),
      facts([
        ["published", `${clockText(version.time, to - from)} by node ${version.origin}`],
        ["received by", `${reached} of ${owed.length} nodes so far, ${times.length} in total`],
        ["delivered", formatPercent(owed.length > 1 ? Math.max(0, times.length - 1) / (owed.length - 1) : 1)],
        ["to 50 / 99 / 100 %", `${delayOf(0.5)} / ${delayOf(0.99)} / ${delayOf(1)}`],
      ]),
      ...convergenceCurve(times, owed.length, time),
    ];
  }

  #unknownKey(key: string): Node[] {
    const near = this.#model.run.keysLike(key).flatMap((each) => [" ", this.#followKey(each)]);
    return [
      make("h3", {}, "Key ", make("code", {}, key)),
      make(
        "p",
        {},
        "This key was never published, or is not in the recording.",
        ...(near.length > 0 ? [" Try one of these:", ...near] : []),
      ),
    ];
  }

  #goTo(node: number): HTMLElement {
    const made = make("button", { type: "button", class: "plain", "data-goto": `node ${node}` }, String(node));
    made.addEventListener("click", () => this.#store.update({ node, link: null }));
    return made;
  }

  #followKey(key: string): HTMLElement {
    const made = make("button", { type: "button", class: "plain key", "data-goto": `key ${key}` }, key);
    made.addEventListener("click", () => this.#store.update({ key }));
    return made;
  }

  #close(): HTMLElement {
    const made = make("button", { type: "button", class: "close", "aria-label": "back to the cluster" }, "×");
    made.addEventListener("click", () => this.#store.update({ node: null, link: null }));
    return made;
  }
}

/** The share of nodes that have an update, from its publication to just after its last arrival. */
function convergenceCurve(arrivals: readonly Time[], nodes: number, time: Time): Node[] {
  const [from = 0, last = 0] = [arrivals[0], arrivals.at(-1)];
  if (last === from) return [];
  const span = { time, from, to: from + 1.1 * (last - from) };
  const up = sampled(span, (moment) => lastAtOrBefore(arrivals, moment) + 1);
  const axis = ["published", `+${formatDuration(span.to - from)}`].map((text) => make("span", {}, text));
  return [
    make("h4", {}, `Nodes reached, of ${formatCount(nodes)}`),
    make("div", { class: "reached" }, sparkline(span, { up, max: nodes }), ...axis),
  ];
}

/** What the recording left out to keep the page small. */
function thinnedNotes({ thinned, hasMembership, nodes }: RecordingHeader): string[] {
  const { versions, keys, links, knowledge } = thinned;
  const parts = [
    ...(keys > 1 ? [`one key in ${keys} of each kind`] : []),
    ...(versions > 1 ? [`one update in ${versions}${keys > 1 ? " of those" : " of each key"}`] : []),
  ];
  return [
    ...(parts.length === 0 ? [] : [`To keep this page small, only ${parts.join(" and ")} can be followed.`]),
    ...(links > 0 ? [`Connections that lasted less than ${formatDuration(links)} are left out.`] : []),
    ...(knowledge > 0 ? [`Membership is sampled every ${formatDuration(knowledge)}.`] : []),
    ...(hasMembership || nodes < 1000 ? [] : ["Per-node membership is not recorded for a cluster this large."]),
  ];
}

function facts(rows: readonly (readonly [string, string])[]): HTMLElement {
  return make("dl", {}, ...rows.flatMap(([name, value]) => [make("dt", {}, name), make("dd", {}, value)]));
}

type Span = Pick<View, "time" | "from" | "to">;

const columns = 160;

/** A value for each column of a sparkline over the visible part of the run. */
function sampled({ from, to }: Span, valueAt: (time: number) => number): Float64Array {
  return Float64Array.from({ length: columns }, (_, column) =>
    valueAt(from + ((column + 0.5) / columns) * (to - from)),
  );
}

/** Bytes per second from sums over frames. Of frames that share a column the busiest counts. */
function rates({ from, to }: Span, byFrame: ArrayLike<number>, frame: Duration): Float64Array {
  const width = (to - from) / columns;
  return Float64Array.from({ length: columns }, (_, column) => {
    const first = Math.floor((from + column * width) / frame);
    const end = Math.max(first + 1, Math.floor((from + (column + 1) * width) / frame));
    let most = 0;
    for (let at = first; at < end; at++) most = Math.max(most, byFrame[at] ?? 0);
    return (most * 1e9) / frame;
  });
}

/**
 * A small chart over the visible part of the run, with a line at its moment; a second series hangs down. `max`: the
 * value at full height.
 */
function sparkline(
  { time, from, to }: Span,
  { up, down, max }: { readonly up: Float64Array; readonly down?: Float64Array; readonly max: number },
): SVGElement {
  const height = down === undefined ? 20 : 40;
  const path = (values: Float64Array, sign: number) => {
    const steps = [...values].map((value, column) => `L${column} ${(20 - (sign * 19 * value) / max).toFixed(2)}h1`);
    return `M0 20${steps.join("")}L${columns} 20Z`;
  };
  const place = ((time - from) / (to - from)) * columns;
  const chart = svg("svg", {
    viewBox: `0 0 ${columns} ${height}`,
    preserveAspectRatio: "none",
    class: "sparkline",
    "aria-hidden": "true",
  });
  chart.append(svg("path", { d: path(up, 1), class: "up" }));
  if (down !== undefined) chart.append(svg("path", { d: path(down, -1), class: "down" }));
  chart.append(svg("line", { x1: place, x2: place, y1: 0, y2: height }));
  return chart;
}

function svg(tag: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return element;
}
