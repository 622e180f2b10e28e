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
  readonly clientAddress: string;
  readonly client: Flow;
  readonly server: Flow;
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
  return all.map(({ client, server, roundTrip, isOpen }) => ({
    client: sentIn(client),
    server: sentIn(server),
    roundTrip,
    isOpen,
  }));
}

function begin({ from, to, time }: Segment, isNew: boolean): Found {
  const portOf = (address: string) => Number(address.slice(address.lastIndexOf(":") + 1));
  // Ports of clients are high.
  const clientAddress = isNew || portOf(from) > portOf(to) ? from : to;
  const flow = (): Flow => ({ segments: [], start: null });
  return { clientAddress, client: flow(), server: flow(), synTime: isNew ? time : null, roundTrip: null, isOpen: true };
}

function add(found: Found, segment: Segment): void {
  const flow = segment.from === found.clientAddress ? found.client : found.server;
  if (segment.isSyn) flow.start = (segment.sequence + 1) >>> 0;
  if (segment.payload.length > 0) flow.segments.push(segment);
  if (segment.isLast) found.isOpen = false;
  if (found.synTime !== null && found.roundTrip === null && !segment.isSyn && flow === found.client) {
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
