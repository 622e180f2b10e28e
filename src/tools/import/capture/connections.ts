import type { Segment } from "./segments.ts";

/** A TCP connection in a capture. */
export interface CapturedConnection {
  readonly client: CapturedData;
  readonly server: CapturedData;
  /**
   * From the client's SYN to its first acknowledgement, in nanoseconds: a round trip, wherever the capture was made.
   * Null where it began before.
   */
  readonly roundTrip: number | null;
  /** It was still open when the capture ended. */
  readonly isOpen: boolean;
}

/** What one side sent. */
export interface CapturedData {
  /** Whether its first byte is in the capture. */
  readonly isWhole: boolean;
  /** In order, without retransmissions. A new run of data begins after each gap. */
  readonly runs: readonly Buffer[];
}

interface Flow {
  readonly segments: Segment[];
  /** Sequence number of its first byte. */
  start: number | null;
}

interface Found {
  readonly client: string;
  readonly flows: ReadonlyMap<string, Flow>;
  readonly synTime: bigint | null;
  roundTrip: number | null;
  isOpen: boolean;
}

/** In the order in which they begin. */
export function connectionsIn(segments: Iterable<Segment>): CapturedConnection[] {
  const all: Found[] = [];
  const latest = new Map<string, Found>();
  for (const segment of segments) {
    const name = [segment.from, segment.to].sort().join(" ");
    const isNew = segment.isSyn && !segment.isAck;
    let found = latest.get(name);
    if (found === undefined || (isNew && !found.isOpen)) {
      found = begin(segment, isNew);
      latest.set(name, found);
      all.push(found);
    }
    add(found, segment);
  }
  return all.map(({ client, flows, roundTrip, isOpen }) => {
    const [one, other] = [...flows].map(([from, flow]): [string, CapturedData] => [from, sentIn(flow)]);
    const nothing: CapturedData = { isWhole: false, runs: [] };
    const isFirst = one?.[0] === client;
    const sent = [one?.[1] ?? nothing, other?.[1] ?? nothing] as const;
    return { client: sent[isFirst ? 0 : 1], server: sent[isFirst ? 1 : 0], roundTrip, isOpen };
  });
}

function begin({ from, to, time }: Segment, isNew: boolean): Found {
  const portOf = (address: string) => Number(address.slice(address.lastIndexOf(":") + 1));
  // Ports of clients are high.
  const client = isNew || portOf(from) > portOf(to) ? from : to;
  const flows = new Map([from, to].map((sender): [string, Flow] => [sender, { segments: [], start: null }]));
  return { client, flows, synTime: isNew ? time : null, roundTrip: null, isOpen: true };
}

function add(found: Found, segment: Segment): void {
  const flow = found.flows.get(segment.from);
  if (flow === undefined) return;
  if (segment.isSyn) flow.start = (segment.sequence + 1) >>> 0;
  if (segment.payload.length > 0) flow.segments.push(segment);
  if (segment.isLast) found.isOpen = false;
  if (found.synTime !== null && found.roundTrip === null && !segment.isSyn && segment.from === found.client) {
    found.roundTrip = Number(segment.time - found.synTime);
  }
}

/** Sequence numbers begin again at 2^32: places are counted from the first one. */
function sentIn({ segments, start }: Flow): CapturedData {
  const first = start ?? segments[0]?.sequence ?? 0;
  let last = 0;
  const placed = segments.map(({ sequence, payload }) => {
    last += (sequence - first - last) | 0;
    return { place: last, payload };
  });
  placed.sort((a, b) => a.place - b.place);
  const runs: Buffer[][] = [];
  let end = 0;
  for (const { place, payload } of placed) {
    if (runs.length === 0 || place > end) {
      runs.push([]);
      end = place;
    }
    const news = payload.subarray(end - place);
    if (news.length === 0) continue;
    runs.at(-1)?.push(news);
    end += news.length;
  }
  return { isWhole: start !== null && (placed[0]?.place ?? 0) === 0, runs: runs.map((run) => Buffer.concat(run)) };
}
