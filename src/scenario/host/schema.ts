import type * as z from "zod";
import { defaults } from "../defaults.ts";
import { boolean, duration, enumOf, listOf, mapping, positiveDuration, rate, share, text, whole } from "../fields.ts";

const callback = mapping({
  keys: text('a pattern such as "liveness:*"').describe("Key pattern; `*` matches anything."),
  duration: positiveDuration().describe("How long one call keeps its worker busy. The node's processor stays free."),
  late: mapping({
    after: duration().describe("The age from which an update counts as late."),
    duration: positiveDuration().describe("How long the call takes for a late update."),
  })
    .exactOptional()
    .describe("Another `duration` for updates older than `after`, such as a late liveness record that revives a node."),
});

/** `host` of a group. */
export const groupHostSchema = mapping({
  up: rate().exactOptional().describe("Total uplink capacity of a host."),
  down: rate().exactOptional().describe("Total downlink capacity of a host."),
  processing: mapping({
    message: duration().exactOptional().describe("Time to send or receive one message."),
    info: duration().exactOptional().describe("Additional time for each update in a message."),
    wakeUp: duration().exactOptional().describe("Time for each wake-up of a loop, which handles all pending input."),
    wakeDelay: duration()
      .exactOptional()
      .describe("Mean scheduling delay of a woken loop (exponentially distributed). The processor stays free."),
    stream: duration()
      .exactOptional()
      .describe("Mean time to open a stream, on either side. The processor stays free, unless it is shared."),
    streamSpread: share()
      .exactOptional()
      .describe("How much `stream` varies in either direction (uniformly distributed)."),
  })
    .exactOptional()
    .describe("Overrides `host.processing`."),
});

export const hostSchema = mapping({
  processing: mapping({
    message: duration().prefault(defaults.processing.message).describe("Time to send or receive one message."),
    info: duration().prefault(defaults.processing.info).describe("Additional time for each update in a message."),
    wakeUp: duration()
      .prefault(defaults.processing.wakeUp)
      .describe("Time for each wake-up of a loop, which handles all pending input."),
    wakeDelay: duration()
      .prefault(defaults.processing.wakeDelay)
      .describe("Mean scheduling delay of a woken loop (exponentially distributed). The processor stays free."),
    stream: duration()
      .prefault(defaults.processing.stream)
      .describe("Mean time to open a stream, on either side. The processor stays free, unless it is shared."),
    streamSpread: share()
      .prefault(defaults.processing.streamSpread)
      .describe("How much `stream` varies in either direction (uniformly distributed)."),
  })
    .prefault({})
    .describe("Processor time. Each core does one thing at a time."),
  processor: enumOf("own", "shared")
    .prefault(defaults.processor)
    .describe("One processor per node, or one for all, as in a single process."),
  cores: whole(1, 1024)
    .exactOptional()
    .describe("Cores per processor (default 1). Each direction of a stream stays in order."),
  order: enumOf("arrival", "go")
    .prefault(defaults.order)
    .describe("Scheduling order: first come, first served, or roughly Go's (model.md#processors)."),
  callbacks: listOf(callback, "a list of callbacks")
    .prefault([])
    .describe("Simulated callbacks that run when an update arrives; see `protocol.callbackWorkers`."),
  receiverFirst: share()
    .prefault(defaults.receiverFirst)
    .describe("Share of new streams whose first Request is handled before the first Response is prepared."),
  refusedSends: share()
    .exactOptional()
    .describe(
      "Share of refused clients that still send their updates before they turn to another node; by default, those that are woken before the refusal arrives.",
    ),
  persistAddresses: boolean()
    .prefault(defaults.persistAddresses)
    .describe("Whether known addresses survive a crash. Off by default in a new cluster of library nodes."),
});

export type DeclaredHost = z.output<typeof hostSchema>;
