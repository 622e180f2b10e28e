// A replicated map: new writes are flooded, and a periodic exchange repairs what was missed.
// `options.bug` plants one of six classic mistakes. None of them shows without a fault.
import assert from "node:assert";

export function store(host, bug, io) {
  const peers = Array.from({ length: host.nodes }, (_, i) => i + 1).filter((id) => id !== host.id);
  const map = new Map(),
    seen = new Set(),
    unanswered = new Map();
  const deleted = new Set(),
    handled = new Set(); // only for the assertions
  const isDropped = (id) => bug === "no-retry" && unanswered.get(id) > 2;
  const send = (id, message) => isDropped(id) || io.send(id, message);
  const visible = () =>
    [...map.values()]
      .filter((e) => e.value !== "")
      .map((e) => [e.key, e.value])
      .sort();
  const every = (f, ms) =>
    io.after(() => {
      f();
      every(f, ms);
    }, ms);
  let clock = 0,
    turn = host.id;

  function merge(entry) {
    clock = Math.max(clock, entry.time);
    const old = map.get(entry.key);
    if (old && (old.time - entry.time || old.by - entry.by) >= 0) return false;
    if (entry.value === "") {
      if (!old && deleted.has(entry.key)) return false;
      deleted.add(entry.key);
      if (bug === "resurrect") io.after(() => map.delete(entry.key), 6000);
    } else assert(!deleted.has(entry.key), `deleted key ${entry.key} came back`);
    map.set(entry.key, entry);
    return true;
  }
  function flood(entry) {
    const id = `${entry.by}/${entry.time}/${entry.key}`;
    if (seen.has(id)) return;
    seen.add(id);
    if (bug === "dedup" && seen.size > 6) seen.delete(seen.values().next().value);
    assert(!handled.has(id), `write ${id} was handled twice`);
    handled.add(id);
    merge(entry);
    for (const peer of peers) send(peer, { entry });
  }
  function receive(id, { entry, all, ask }) {
    if (isDropped(id)) return;
    unanswered.set(id, 0);
    if (entry) return flood(entry);
    for (const each of all)
      if (merge(each) && bug === "storm") for (const peer of peers) send(peer, { all: [...map.values()], ask: true });
    if (ask) send(id, { all: [...map.values()] });
  }
  every(() => {
    const id = peers[turn++ % peers.length];
    if (id === undefined) return;
    send(id, { all: [...map.values()], ask: true });
    unanswered.set(id, (unanswered.get(id) ?? 0) + 1);
  }, 1000);
  const mine = io.load();
  if (bug !== "restart") mine.forEach(merge);
  host.state(() => new Map(visible()));
  // Nobody else writes a node's own key, so it must end with the last value that the node accepted.
  every(() => {
    const last = mine.findLast((e) => e.key.startsWith("own:"));
    host.gauge("lost", last && map.get(last.key)?.value !== last.value ? 1 : 0);
  }, 1000);
  return {
    visible,
    receive,
    publish(key, value) {
      if (key.startsWith("delete:")) [key, value] = [key.slice(7), ""];
      const time = bug === "wall-clock" ? io.now() : value === "" ? clock + 1000 : clock + 1;
      const entry = { key, value, time, by: host.id };
      io.save(entry);
      mine.push(entry);
      flood(entry);
      assert(map.get(key) === entry || value === "", `the write of ${key} is not readable on its own node`);
    },
  };
}
