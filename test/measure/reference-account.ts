// The account of docs/metrics.md, worked out pair by pair from the lines of the events export. It shares no code with the
// probes. Lines do not name a version, so each one has its own size. No fault may cut a node off when its life ends.

export const sizeStep = 100;

function livesIn(events) {
  const end = events.length - 1;
  return events.flatMap(({ event, node, time }, from) => {
    if (event !== "up") return [];
    const down = events.findIndex((line, at) => at > from && line.event === "down" && line.node === node);
    return { node, start: time, from, to: down < 0 ? end : down, survives: down < 0 };
  });
}

const emptyAccount = () => ({ owed: 0, done: 0, underWay: 0, missed: 0, excused: 0 });

function enter(account, { doneAt, closedAt, due, survives }, isStrict) {
  account.owed++;
  if (doneAt !== undefined) account[isStrict && doneAt > due ? "missed" : "done"]++;
  else account[closedAt > due ? "missed" : survives ? "underWay" : "excused"]++;
}

/** With `measure.deadline` no update is awaited past it, even if the run goes on for a split. */
export function referenceDeliveries(events, deadlines) {
  for (const [at, { event }] of deadlines.isStrict ? events.entries() : []) {
    const account = event === "waited" ? deliveriesIn(events.slice(0, at + 1), deadlines) : null;
    if (account?.underWay === 0) return account;
  }
  return deliveriesIn(events, deadlines);
}

function deliveriesIn(events, { delivery, join, isStrict }) {
  const account = emptyAccount();
  const lives = livesIn(events);
  const stores = events.map((line, at) => ({ ...line, at })).filter(({ hops }) => hops !== undefined);
  const updates = stores.filter(({ event }) => event === "published");
  for (const update of updates) {
    const copies = stores.filter(({ key, bytes }) => key === update.key && bytes > update.bytes - sizeStep / 2);
    const copyIn = (life) => copies.find(({ node, at }) => node === life.node && at > life.from && at < life.to);
    const origin = lives.findLast(({ node, from }) => node === update.node && from < update.at);
    const overdueAt = new Set();
    for (const life of lives.filter(({ node, to }) => node !== update.node && to > update.at)) {
      if (overdueAt.has(life.node)) continue;
      const isLate = life.from > update.at;
      const isReplaced = updates.some(({ key, at }) => key === update.key && at > update.at && at < life.to);
      const isHeld = lives.some((other) => other.to >= life.to && copyIn(other)?.at < life.to);
      if (isLate && (isReplaced || !isHeld)) continue;
      const isForgotten = copies.some(({ node, at }) => node === life.node && at < life.from);
      if (isForgotten) continue;
      const due = Math.max(update.time, origin.start + join, life.start + join) + delivery;
      const closedAt = events[life.to].time;
      // What is overdue when its node goes down stays one delivery, which any later life can complete.
      const isOverdue = !copyIn(life) && closedAt > due;
      if (isOverdue) overdueAt.add(life.node);
      const copy = isOverdue ? copies.find(({ node, at }) => node === life.node && at > life.to) : copyIn(life);
      enter(account, { doneAt: copy?.time, closedAt, due, ...life }, isStrict && !isLate);
    }
  }
  return account;
}

/** For each event, the live nodes after it, each with the peers that it sees as members or is connected to. */
function statesIn(events, renames) {
  let peers = {};
  const lives = {};
  return events.map(({ event, node, peerId: id, type, what }) => {
    const peerId = what ? `${id}, ${what}` : id;
    if (!["up", "down", "view", "connection"].includes(event)) return peers;
    peers = structuredClone(peers);
    if (event === "up" && renames) {
      for (const list of Object.values(peers))
        if (list.includes(node)) list[list.indexOf(node)] = `${node}, life ${lives[node]}`;
      lives[node] = (lives[node] ?? 0) + 1;
    }
    if (event === "up") peers[node] = [];
    else if (event === "down") delete peers[node];
    else if (type === "accepted") {
      peers[node].push(peerId);
      peers[peerId]?.push(node);
    } else if (event === "view" || type === "left" || type === "hung-up") {
      if (peers[node]?.includes(peerId)) peers[node].splice(peers[node].indexOf(peerId), 1);
      if (type === "alive" || type === "suspect") peers[node].push(peerId);
    }
    return peers;
  });
}

/** Returns need views, since an info's line does not say in which life it was published. */
export function referenceDetections(events, { delivery, join, detection, isStrict }, renames = false) {
  const account = emptyAccount();
  const outages = [];
  const states = statesIn(events, renames);
  for (const [from, { event, node, time }] of events.entries()) {
    const isChange = (line) => line.node === node && (line.event === "up" || line.event === "down");
    if (!isChange(events[from]) || events.findIndex(isChange) === from) continue;
    const change = events.findIndex((line, at) => at > from && isChange(line));
    // A return under a new name does not end the wait for the old member's death.
    const lingers = renames && event === "down" && change >= 0;
    const next = lingers ? -1 : change;
    const life = events.slice(0, from).filter((line) => line.event === "up" && line.node === node).length;
    const isForgotten = (state) => !Object.values(state).flat().includes(`${node}, life ${life}`);
    const to = next < 0 ? events.length - 1 : next;
    const allKnow = (state) =>
      Object.entries(state).every(
        ([other, peers]) => Number(other) === node || peers.includes(node) === (event === "up"),
      );
    const doneAt = events.find(
      (_, at) => at >= from && at < to && (lingers && at >= change ? isForgotten : allKnow)(states[at]),
    )?.time;
    const due = time + (event === "up" ? join + delivery : detection);
    enter(account, { doneAt, closedAt: events[to].time, due, survives: next < 0 }, isStrict);
    if (event === "down") outages.push((doneAt ?? events[to].time) - time);
  }
  return { account, longestOutage: Math.max(...outages) };
}
