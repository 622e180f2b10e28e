import * as z from "zod";

const node = z.int().min(1).describe("Id of the node to which it happened.");
const bytes = z.int().min(0);
const key = z.string().describe("Key of the info.");
const info = {
  node,
  key,
  origin: z.int().min(1).describe("The node that published the info."),
  hops: z.int().min(0).describe("How many nodes have relayed it."),
  bytes: bytes.describe("Its encoded length, without the key."),
};
const message = {
  node,
  kind: z.string().describe("What the message is for, such as request-delta or response-ack."),
  bytes: bytes.describe("Its encoded length."),
  infoBytes: bytes.describe("Bytes of its infos."),
  stampBytes: bytes.describe("Bytes of its high-water stamps."),
  stamps: z.int().min(0).describe("Number of high-water stamps."),
  infos: z.int().min(0).describe("Number of infos."),
};

const kinds = [
  z.strictObject({ event: z.enum(["up", "down", "paused", "resumed"]), node }),
  z.strictObject({ event: z.literal("published"), ...info }),
  z.strictObject({ event: z.literal("stored"), ...info, from: z.int().min(1).describe("The node that sent it.") }),
  z
    .strictObject({ event: z.literal("outdated"), node, key })
    .describe("A node could not publish, since it holds a newer value."),
  z.strictObject({ event: z.literal("sent"), ...message, to: z.int().min(1).describe("The receiver.") }),
  z.strictObject({ event: z.literal("received"), ...message, from: z.int().min(1).describe("The sender.") }),
  z.strictObject({
    event: z.literal("connection"),
    node,
    type: z.enum(["dialled", "hung-up", "accepted", "refused", "duplicate", "left", "culled"]),
    address: z.string().optional(),
    cause: z.enum(["bootstrap", "forward", "tighten", "call", "policy"]).optional().describe("Why it dialled."),
    peerId: z.int().min(0).optional(),
    alternateId: z.int().min(0).optional().describe("The node to which a refused one is forwarded."),
    reason: z.string().optional(),
  }),
  z
    .strictObject({
      event: z.literal("view"),
      node,
      peerId: z.int().min(1),
      type: z.enum(["alive", "suspect", "dead", "left"]),
      what: z.string().optional().describe("`life N` for the member that the peer's Nth process left behind."),
    })
    .describe("A node's view of a peer has changed. Runs of CockroachDB's protocol have none."),
  z.strictObject({
    event: z.literal("fault"),
    what: z.string(),
    active: z.boolean().describe("False when it is over."),
  }),
  z.strictObject({ event: z.literal("ended") }),
] as const;

export type EventLine = z.output<(typeof kinds)[number]>;

/** A line of events.jsonl. */
export const eventSchema = z
  .union(kinds.map((kind) => kind.extend({ time: z.int().min(0).describe("Nanoseconds of virtual time.") })))
  .describe("One event of a run, as gossipsim run --export events.jsonl writes it, one a line.");
