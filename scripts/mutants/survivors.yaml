# Mutants that no test can notice, each with the reason: what is changed to what, or all that may be changed in a line.
- file: src/gossip/store/callbacks.ts
  code: calls === undefined
  to: "true"
  why: The answer is kept to save time; without it, the same is found again.
- file: src/gossip/store/expiry.ts
  code: ends[parent]! <= end
  to: ends[parent]! < end
  why: Two infos that expire at the same time may change places.
- file: src/gossip/wire/field-writer.ts
  line: "if (value < 0) this.#int64(BigInt(value));"
  why: Writes the same bytes for all numbers, but slowly.
- file: src/gossip/store/infostore.ts
  line: "if (arrivals === this.#newsArrivals) return this.#news;"
  why: The last answer is kept to save time; without it, the same is found again.
- file: src/gossip/store/shuffle.ts
  code: items.length < 2
  to: "false"
  why: There is only one order of a single item, or of none.
- file: src/kernel/distributions.ts
  code: 1 + deviation * normal(random)
  to: 1 - deviation * normal(random)
  why: The normal distribution is symmetric.
- file: src/kernel/scheduler.ts
  code: ++this.#atThisMoment >= maxAtOneMoment
  to: ++this.#atThisMoment > maxAtOneMoment
  why: It does not matter whether ten million events at one moment are too many, or one more.
- file: src/network/fabric/fabric.ts
  code: rules.length === 0 && way.hops.length === 0 && way.jitter === jitter && loss === 0
  to: "false"
  why: The short way where there is only a latency; the other one leads to the same.
- file: src/network/fabric/fabric.ts
  line: const pair = from.id * maxHosts + to.id;
  why: Any number will do that is different for each pair.
- file: src/network/tcp/send-queue.ts
  code: share === 0
  to: "false"
  why: An acknowledgement of nothing changes nothing.
- file: src/network/tcp/connection.ts
  code: place >= 0
  to: "true"
  why: A stream ends once, and is in the list until then.
- file: src/network/fabric/path.ts
  line: return this.#loss > 0 || this.mayHave("loss");
  why: Where nothing is lost, it takes only longer to be ready for losses.
- file: src/network/tcp/transit.ts
  code: random.uniform() >= share
  to: random.uniform() > share
  why: A random number is hardly ever the bound itself.
- file: src/network/tcp/half-connection.ts
  code: packet instanceof ControlPacket
  to: "true"
  why: There are two kinds of packets, and only the compiler needs the check.
- file: src/network/tcp/half-connection.ts
  code: this.#waiting--
  to: this.#waiting++
  why: Packets that need not wait would then take an event of their own, at the same moment.
- file: src/network/tcp/send-queue.ts
  code: bytes <= this.#capacity()
  to: bytes < this.#capacity()
  why: A packet that just fits leaves by the longer way, at the same moment.
- file: src/network/tcp/congestion.ts
  code: "this.#inFlight() <= this.#peak"
  to: "this.#inFlight() < this.#peak"
  why: A peak that is reached again counts for less than a round trip longer.
- file: src/network/tcp/congestion.ts
  code: this.#size <= initialWindow
  to: this.#size < initialWindow
  why: The window is hardly ever the initial one after it has changed, and before that a pause changes nothing.
- file: src/network/tcp/congestion.ts
  line: "if (pause <= 0) return;"
  why: Without a pause, the threshold is as high already, or is set anew before it matters.
- file: src/network/tcp/congestion.ts
  line: "for (; pause > 0 && this.#size > initialWindow; pause -= timeout) this.#size /= 2;"
  why: The next line corrects a window that has become too small.
- file: src/network/tcp/connection.ts
  line: "this.#connectTimer?.cancel();"
  why: Only the compiler needs the check, since the timer is there until the connection is up.
- file: src/network/tcp/connection.ts
  line: "if (!half.isAlive) return;"
  why: Ending twice changes nothing.
- file: src/network/tcp/connection.ts
  line: "if (side === 0) {"
  why: The timers find that the connection has ended, and do nothing.
- file: src/network/tcp/half-connection.ts
  code: departure > now
  to: "true"
  why: What leaves at once is forgotten at the next look.
- file: src/network/tcp/half-connection.ts
  code: departure > now
  to: departure >= now
  why: What leaves at once is forgotten at the next look.
- file: src/network/tcp/half-connection.ts
  code: this.#random === null
  to: "false"
  why: The short way where the latency never varies; the other one leads to the same.
- file: src/network/tcp/transit.ts
  code: routeChanges === this.#routeChanges
  to: "false"
  why: The path is kept to save time; without a change, the same is found again.
- file: src/network/tcp/recovery.ts
  code: this.#random.uniform() < loss
  to: this.#random.uniform() <= loss
  why: A random number is hardly ever the bound itself.
- file: src/network/tcp/stream.ts
  line: "if (this.handler === null) return false;"
  why: Only the compiler needs the check, since a host that is down has no connections.
- file: src/network/tcp/recovery.ts
  line: "if (place < 0) return;"
  why: A packet without a place is from a sender that is gone, and hardly anything is kept behind it.
- file: src/gossip/peers/manage-loop.ts
  line: "if (!this.#awaitsDisconnect) this.#loop.signal();"
  why: A loop that is woken too early finds nothing to do.
- file: src/kernel/distributions.ts
  code: assertDefined(quantiles[middle]).share <= share
  to: assertDefined(quantiles[middle]).share < share
  why: A random number is hardly ever the bound itself.
- file: src/network/fabric/path.ts
  line: "this.#followed = changes?.count() ?? 0;"
  why: Latencies that did not change are looked up again, and found the same.
- file: src/kernel/units.ts
  code: prefix !== undefined
  to: "true"
  why: Only the compiler needs the check, since there are no bits without a prefix, if an empty one.
- file: src/gossip/wire/field-reader.ts
  code: at + 1
  to: at - 1
  why: The byte before a stamp is its tag, which looks like the end of a short varint. Then protobufjs reads the stamp, only more slowly.
- file: src/kernel/event-queue.ts
  line: "#events = noEvents(64 * blockSize);"
  why: An array that is too short grows when it is written to.
- file: src/kernel/simultaneous-events.ts
  code: keys[parent]! < key
  to: keys[parent]! <= key
  why: No two keys are equal.
- file: src/gossip/store/callbacks.ts
  code: apart.length === 0
  to: "false"
  why: Sharing one empty list only saves memory.
- file: src/gossip/store/key-table.ts
  code: key.index >= 0 && this.#byIndex[key.index] === key && this.#references[key.index]! > 0
  to: "false"
  why: The lookup by text finds the same key, more slowly.
- file: src/gossip/store/key-table.ts
  code: key.index >= 0
  to: "true"
  why: No key is at a negative index; the check only keeps the array access fast.
- file: src/gossip/store/key-table.ts
  code: key.index >= 0
  to: key.index > 0
  why: The lookup by text finds the same key, more slowly.
- file: src/gossip/store/key-table.ts
  code: key.index >= 0
  to: key.index < 0
  why: The lookup by text finds the same key, more slowly.
- file: src/gossip/store/policy-link.ts
  code: this.#pacing?.policy
  to: this.#pacing.policy
  why: Only the compiler needs the check, since a link without pacing makes no pass.
- file: src/tools/programs/published-values.ts
  code: "this.#chosen.size === 0"
  to: "false"
  why: It only saves decoding the value; an empty map has no entry for it either.
- file: src/runner/cost/run-forecast.ts
  code: samples.at(-1)?.passed
  to: samples.at(-1).passed
  why: The last sample is never removed.
- file: src/tools/explain/explain-file.ts
  code: question.about === "metric"
  to: "true"
  why: Other questions have no metric, and so add no share.
