import type * as z from "zod";
import { defaults } from "../defaults.ts";
import { boolean, duration, enumOf, listOf, mapping, positiveDuration, rate, share, text, whole } from "../fields.ts";

const callback = mapping({
  keys: text('a pattern such as "liveness:*"').describe(
    "Keys of the infos, as a pattern in which `*` stands for anything.",
  ),
  duration: positiveDuration().describe("How long one call keeps its worker busy. The node's processor stays free."),
  late: mapping({
    after: duration().describe("Minimum age of such an info."),
    duration: positiveDuration().describe("How long a call for it takes."),
  })
    .exactOptional()
    .describe(
      "Calls for old infos may take longer: a liveness record that arrives after the previous one has expired revives a node, which is more work.",
    ),
});

/** `host` of a group. */
export const groupHostSchema = mapping({
  up: rate().exactOptional().describe("What each of them can send, over all its connections, or `unlimited`."),
  down: rate().exactOptional().describe("What each of them can receive, over all its connections, or `unlimited`."),
  processing: mapping({
    message: duration().exactOptional().describe("For each message sent or received."),
    info: duration().exactOptional().describe("For each info in a message."),
    wakeUp: duration()
      .exactOptional()
      .describe("For each wake-up of one of its loops, which then handles everything that has arrived."),
    wakeDelay: duration()
      .exactOptional()
      .describe("How long a loop that is woken waits for a thread, on average. The processor is free meanwhile."),
    stream: duration()
      .exactOptional()
      .describe("How long each stream takes to open, on either side, on average. The processor is free meanwhile."),
    streamSpread: share().exactOptional().describe("Relative half-width of the uniform variation of `stream`."),
  })
    .exactOptional()
    .describe("Processor time, as under `host`."),
});

export const hostSchema = mapping({
  processing: mapping({
    message: duration().prefault(defaults.processing.message).describe("For each message sent or received."),
    info: duration().prefault(defaults.processing.info).describe("For each info in a message."),
    wakeUp: duration()
      .prefault(defaults.processing.wakeUp)
      .describe("For each wake-up of one of its loops, which then handles everything that has arrived."),
    wakeDelay: duration()
      .prefault(defaults.processing.wakeDelay)
      .describe(
        "How long a loop that is woken waits for a thread, on average (exponentially distributed). The processor is free meanwhile, and the loop then handles everything that has arrived.",
      ),
    stream: duration()
      .prefault(defaults.processing.stream)
      .describe(
        "How long each stream takes to open, on either side, on average. The processor is free meanwhile, unless all nodes share it.",
      ),
    streamSpread: share()
      .prefault(defaults.processing.streamSpread)
      .describe("Relative half-width of the uniform variation of `stream`."),
  })
    .prefault({})
    .describe("Processor time. Each core does one thing at a time."),
  processor: enumOf("own", "shared")
    .prefault(defaults.processor)
    .describe("Whether each node has its own processor, or all share one, as nodes in one process do."),
  cores: whole(1, 1024)
    .exactOptional()
    .describe(
      "How many cores each processor has, 1 by default. Each direction of a stream is still processed in order.",
    ),
  order: enumOf("arrival", "go")
    .prefault(defaults.order)
    .describe(
      "What a processor does next: `arrival`, what came first; `go`, roughly what one thread of Go's runtime does: messages of the stream that received last, and every 61st time the work of a timer.",
    ),
  callbacks: listOf(callback, "a list of callbacks")
    .prefault([])
    .describe(
      "Callbacks that each node runs for new infos, and how long they take. `protocol.callbackWorkers` says what waits for them.",
    ),
  receiverFirst: share()
    .prefault(defaults.receiverFirst)
    .describe("Share of new streams whose first Request is handled before the first Response is prepared."),
  refusedSends: share()
    .exactOptional()
    .describe(
      "Share of refused clients that still send their infos before they turn to another node; by default, those that are woken before the refusal arrives.",
    ),
  persistAddresses: boolean()
    .prefault(defaults.persistAddresses)
    .describe("Whether a node that comes back after a crash still has the addresses of the nodes it knew."),
});

export type DeclaredHost = z.output<typeof hostSchema>;
