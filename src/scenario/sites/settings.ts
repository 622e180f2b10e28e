import type { Coordinates } from "../../kernel/sphere.ts";
import type { Duration } from "../../kernel/time.ts";

/** One direction of a link between two sites, or two regions, which are indices into `linkEndNames`. */
export interface Link {
  readonly from: number;
  readonly to: number;
  /** Mean one-way latency. */
  readonly latency: Duration;
  /** Bits per second; Infinity for no limit. */
  readonly rate: number;
}

/** What each host of a site can send and receive, in bits per second; undefined: as everywhere. */
export interface SiteHost {
  readonly site: number;
  readonly up?: number;
  readonly down?: number;
}

/** What the sites' file says of one direction of a link, in bits per second and as a share; null where it is silent. */
export interface SiteLimit {
  readonly from: number;
  readonly to: number;
  readonly rate: number | null;
  readonly loss: number | null;
}

export interface Sites {
  readonly names: readonly string[];
  /** As in `NetworkSettings`; absent without zones. */
  readonly regions?: readonly string[];
  /** Mean one-way latency, row-major: `latency[from * names.length + to]`. */
  readonly latency: readonly Duration[];
  /** The links that `latency` leads over; null: every pair of sites has one of its own. */
  readonly links: readonly Link[] | null;
  readonly limits?: readonly SiteLimit[];
  /** Sites whose file says how much their hosts can send and receive. */
  readonly hosts?: readonly SiteHost[];
  /** Where the sites are, if their file says so of all of them. Only for maps. */
  readonly positions?: readonly Coordinates[];
  /** What was assumed where a file says nothing, for people. */
  readonly remarks: readonly string[];
  /** The remarks that cast doubt on the results. */
  readonly warnings?: readonly string[];
  /** How their file was read, for `validate`. */
  readonly reading?: string;
  /** What their file leaves open and was assumed, for every command: the unit, and round trip or one way. */
  readonly assumed?: string;
  /** The path of their file. */
  readonly file?: string;
  /** `invented`: nobody named them. `rows`: their order is an accident of a list's rows. */
  readonly naming?: "invented" | "rows";
  /** What a graph file calls each site. */
  readonly graphNodes?: readonly GraphNode[];
}

export interface GraphNode {
  readonly id: string;
  readonly label: string | undefined;
}
