import type { Duration, Time } from "../../kernel/time.ts";
import { formatBytes, formatCount, formatDuration, formatPercent } from "../../kernel/units.ts";
import type { RecordingHeader } from "../../measure/recording/recording.ts";
import type { RunDataColumn } from "../html/run-data.ts";
import { clockText } from "./clock-text.ts";
import { deliveryTimes, receiptsOf, timeToReach } from "./deliveries.ts";
import { factList, make, patch } from "./dom.ts";
import { type LinkPhase, linksAt } from "./link-phases.ts";
import { following, slowMotionOf } from "./opening.ts";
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

  constructor(model: ReportedModel, store: ViewStore) {
    this.#model = model;
    this.#store = store;
    this.#membership = membershipSeries(model);
    this.#traffic = trafficSeries(model, ["wire"]);
    this.#events = eventsOf(model.run.links);
    this.#eventTimes = this.#events.map(({ time }) => time);
  }

  /** Whether this run has the selected node or connection. */
  has({ node, link }: View): boolean {
    const { run } = this.#model;
    return link === null ? node !== null && node <= run.header.nodes : run.attempts(...link).length > 0;
  }

  show(view: View): void {
    // A button keeps its place and its meaning while it is pressed.
    if (this.element.querySelector("button:active") !== null) return;
    const { node, link, key } = view;
    const isNode = node !== null && this.has(view);
    // What changes with the time comes last, so that the key's buttons stay in place.
    const parts = [
      link !== null ? this.#link(view, link) : node !== null ? this.#answer(view, node) : [],
      key === null ? [] : this.#key(view, key),
      isNode ? this.#node(view, node) : this.#cluster(view),
    ].map((part) => make("div", {}, ...part));
    patch(this.element, parts);
  }

  /** Scrolls no further than it takes to show what it first says of the selection. */
  reveal(): void {
    this.element.firstElementChild?.scrollIntoView({ block: "nearest" });
  }

  #cluster(view: View): Node[] {
    const { time } = view;
    const { run, data } = this.#model;
    const states = run.statesAt(time);
    const count = (state: string) => states.filter((each) => each === state).length;
    const open = run.links.filter(({ opened, ended }) => opened <= time && ended > time).length;
    const bytes = valueAt(this.#traffic, time) ?? 0;
    const faults = run.header.faults.filter((fault) => fault.from <= time && (fault.to === null || time < fault.to));
    const advice = `Select a node${run.hasOverlay ? " or a connection" : ""} in the picture for details.`;
    return [
      make("h3", {}, `Cluster at ${clockText(time, view)}`),
      factList([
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
      ...(run.hasOverlay ? [make("h4", {}, "Latest connection events"), this.#latestEvents(view)] : []),
      ...[advice, ...thinnedNotes(run.header)].map((words) => make("p", { class: "note" }, words)),
    ];
  }

  #latestEvents(view: View): HTMLElement {
    const end = lastAtOrBefore(this.#eventTimes, view.time) + 1;
    const events = this.#events.slice(Math.max(0, end - 7), end).reverse();
    const items = events.map(({ time, client, server, words }) =>
      timedItem(clockText(time, view), this.#goTo(client), " → ", this.#goTo(server), ` ${words}`),
    );
    return make("ol", { class: "events" }, ...items);
  }

  /** What became of the followed update at a node, over the whole run. */
  #answer(view: View, node: number): Node[] {
    const { run } = this.#model;
    const version = run.followed(view);
    const say = (...words: (Node | string)[]) => [
      make("h3", {}, `Node ${node}`, this.#close()),
      make("p", { class: "outcome" }, ...words),
    ];
    if (!this.has(view)) return say("This run has no such node.");
    if (version === null) return say("Follow a key to see when its update came here.");
    const how = ({ time, from }: RecordedArrival) => [
      ` at ${clockText(time, view)}`,
      ...(from === 0 ? [] : [" from node ", this.#goTo(from)]),
      time > run.header.endTime ? ", after the end of the run" : "",
    ];
    const update = make("code", {}, view.key);
    const first = receiptsOf(this.#model, version).get(node);
    const why = this.#isOwed(version, node) ? ": it never arrived." : ": the node was down, or went down without it.";
    if (first === undefined)
      return say(run.header.thinned.versions > 1 ? "Missed or skipped " : "Missed ", update, why);
    if (first.version !== version) return say("Skipped ", update, ": a newer update came", ...how(first), ".");
    const again = run.arrivalsOf(version).findLast((one) => one.node === node && one.time > first.time);
    const later = again ? ["; after a restart, again", ...how(again)] : [];
    if (node === version.origin) return say("Published ", update, ...how(first), ...later, ".");
    const delay = `, ${formatDuration(first.time - version.time)} after its publication`;
    return say("Received ", update, ...how(first), delay, ...later, ".");
  }

  #isOwed({ time }: Version, node: number): boolean {
    return this.#model.run.staysLive(node, time, this.#model.run.header.endTime);
  }

  #node(view: View, node: number): Node[] {
    const { run, data } = this.#model;
    const { time } = view;
    const { sites, groups, releases, hasMembership } = run.header;
    const total = (name: RunDataColumn) => formatBytes(data.columns[name]?.[node - 1] ?? 0);
    const links = [...linksAt(run, time, afterglow(view))].flatMap(([phase, found]) =>
      found.filter(({ client, server }) => client === node || server === node).map((link) => ({ link, phase })),
    );
    if (this.#arrivals?.node !== node) this.#arrivals = { node, all: run.arrivalsAt(node) };
    const taken = this.#arrivals.all.filter(({ arrival }) => arrival.time <= time);
    const updates = taken.slice(-10).map(({ version, arrival }) => {
      const key = this.#follow(run.header.keys[version.key] ?? "", version.time);
      const time = clockText(arrival.time, view);
      if (arrival.from !== 0) return timedItem(time, key, " from ", this.#goTo(arrival.from));
      return timedItem(time, key, node === version.origin ? " published here" : null);
    });
    const group = groups[run.column("nodeGroup")[node - 1] ?? 0] ?? "";
    return [
      make("h3", {}, `Node ${node} at ${clockText(time, view)}`),
      factList([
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
      make("ol", { class: "events" }, ...updates.reverse()),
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
    const show = this.#button(phase, { link: [link.client, link.server], node: null });
    return make("li", {}, isClient ? "to " : "from ", this.#goTo(other), " ", show);
  }

  #link(view: View, [client, server]: readonly [number, number]): Node[] {
    const { time } = view;
    const { run } = this.#model;
    const attempts = run.attempts(client, server);
    const current = attempts.findLast(({ dialled }) => dialled <= time) ?? attempts[0];
    const heading = make("h3", {}, "Connection ", this.#goTo(client), " → ", this.#goTo(server), this.#close());
    if (current === undefined) return [heading, make("p", { class: "outcome" }, "This run has no such connection.")];
    const { dialled, cause, opened, ended, end } = current;
    const [there, back] = [run.trafficOf(client, server), run.trafficOf(server, client)];
    const { pairFrame } = run.header;
    const rate = ({ byFrame }: typeof there) =>
      `${formatBytes(((byFrame[Math.floor(time / pairFrame)] ?? 0) * 1e9) / pairFrame)}/s`;
    const [up, down] = [rates(view, there.byFrame, pairFrame), rates(view, back.byFrame, pairFrame)];
    const max = Math.max(1, ...up, ...down);
    return [
      heading,
      factList([
        ["dialled", `${clockText(dialled, view)} (${cause})`],
        ["connected", Number.isFinite(opened) ? clockText(opened, view) : "never"],
        ["ended", Number.isFinite(ended) ? `${clockText(ended, view)}: ${end}` : "not before the end of the run"],
        ...(attempts.length > 1 ? [["attempts", String(attempts.length)] as const] : []),
        [`${client} sent`, `${formatCount(there.messages)} messages, ${formatBytes(there.bytes)}; now ${rate(there)}`],
        [`${server} sent`, `${formatCount(back.messages)} messages, ${formatBytes(back.bytes)}; now ${rate(back)}`],
      ]),
      make("h4", {}, `Send rate, peak ${formatBytes(max)}/s: ${client} above, ${server} below`),
      sparkline(view, { up, down, max }),
    ];
  }

  #key(view: View, key: string): Node[] {
    const { run } = this.#model;
    const { nodes, thinned } = run.header;
    const version = run.followed(view);
    const heading = make("h3", {}, "Key ", make("code", {}, key), this.#close("stop following the key", { key: null }));
    if (version === null) {
      const near = run.keysLike(key).flatMap((each) => [" ", this.#follow(each, view.time)]);
      const advice = near.length > 0 ? [" Try one of these:", ...near] : [];
      return [heading, make("p", {}, "This key was never published, or is not in the recording.", ...advice)];
    }
    const receipts = receiptsOf(this.#model, version);
    const times = [...receipts.values()]
      .flatMap((one) => (one.version === version ? one.time : []))
      .sort((a, b) => a - b);
    const skipped = receipts.size - times.length;
    const absent = Array.from({ length: nodes }, (_, index) => index + 1).filter((node) => !receipts.has(node));
    const missed = absent.filter((node) => this.#isOwed(version, node)).length;
    // A thinned recording may lack the newer update that a node got.
    const lost = thinned.versions > 1 ? "missed or skipped" : "missed by";
    const others = { "skipped by": skipped, [lost]: missed, "down without it": absent.length - missed };
    const owed = deliveryTimes(this.#model, key, new Set([version])).get(version) ?? [];
    const delays = [0.5, 0.99, 1].map((share) => timeToReach(version, owed, share));
    const delaysText = delays.map((took) => (took === null ? "–" : formatDuration(took))).join(" / ");
    const versions = run.versionsOf(key);
    const place = versions.indexOf(version);
    const newest = run.versionAt(key, view.time) ?? version;
    const jump = (label: string, to: Version | undefined) =>
      this.#button(label, to && { time: to.time, published: to.time, isPlaying: false }, { disabled: !to });
    return [
      heading,
      make(
        "p",
        { class: "buttons" },
        this.#button("▶ slow motion", slowMotionOf(run, version), {}),
        jump("previous update", versions[place - 1]),
        jump("publication", version),
        jump("next update", versions[place + 1]),
      ),
      factList([
        ["published", `${clockText(version.time, view)} by node ${version.origin}`],
        ["received by", `${lastAtOrBefore(times, view.time) + 1} of ${nodes} nodes so far, ${times.length} in total`],
        ...Object.entries(others).flatMap(([name, count]) =>
          count > 0 ? [[name, `${count} of ${nodes} nodes`] as const] : [],
        ),
        ["to 50 / 99 / 100 %", delaysText + (skipped > 0 && thinned.versions === 1 ? ", counting newer updates" : "")],
        ...(newest.time > version.time
          ? [["newest update", this.#button(clockText(newest.time, view), { published: newest.time })] as const]
          : []),
      ]),
      ...convergenceCurve(times, nodes, view.time),
    ];
  }

  #goTo(node: number): HTMLElement {
    return this.#button(String(node), { node, link: null });
  }

  #follow(key: string, time: Time): HTMLElement {
    return this.#button(key, following([this.#model.run], key, time));
  }

  #close(label = "back to the cluster", change: Partial<View> = { node: null, link: null }): HTMLElement {
    return this.#button("×", change, { class: "close", "aria-label": label });
  }

  #button(label: string, change: Partial<View> = {}, attributes: object = { class: "plain" }): HTMLElement {
    const made = make("button", { type: "button", ...attributes }, label);
    made.onclick = () => this.#store.update(change);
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

function timedItem(time: string, ...words: readonly (Node | string | null)[]): HTMLElement {
  return make("li", {}, make("time", {}, time), " ", ...words);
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
