/**
 * Why metrics differ from the recordings, as far as known. `rows` has the metrics by id of the section (sections.mjs). Writing the page fails if a
 * remark is about a metric that fits; remove the remark then.
 */
export const remarks = [
  {
    text: `**27 nodes had 46 edges in the median of three recordings, and have 53.5 in the simulation.** Twelve later runs on a quiet machine had 26 to 61, and
all 21 runs together 53, so three runs were too few to tell them apart. Traffic grows with the number of edges, and is a few per cent higher in the
simulation at the same number: a third of the recorded clients that were refused had sent their own infos by then, which makes paths shorter.`,
    rows: {
      "steady 27": [
        "adds/s",
        "edges",
        "messages/s",
        "Request(delta)/s",
        "Response(delta)/s",
        "Response(ack)/s",
        "bytes/s",
        "infos received/s",
      ],
    },
  },
  {
    text: `**With the 50 seeds of this page, 27 nodes happen to join slowly.** Eight sets of 50 seeds had medians of 140 to 167 ms and 815 to 1,165 messages, and
this set had the highest. All 400 have medians of 151 ms and 970 messages, within the recorded range.`,
    rows: { "joining 27": ["ms to all node keys", "messages"] },
  },
  {
    text: `**Fewer copies overtake each other.** In a graph with cycles, a second copy of an info may have come over fewer hops than the first, and is then
accepted and counted as fresh (S4, S5). These are 10 % of all adds in the recordings of 27 nodes and 7 % in the simulation, and 2 % in recorded cycles
of nine nodes and none in the simulation. The recorded process had two threads and so read from the network more often than the single thread of the
simulation, which finishes earlier work first.`,
    rows: { "steady 9": ["fresh/s"], "steady 9, 9 edges": ["fresh/s"], "steady 27": ["fresh/s"] },
  },
  {
    text: `**Nine nodes have a ninth edge less often** than in the recordings, where two of three have it. It appears when node 1, a second after its start,
dials a node that is not already its client (T1, T2). With equal numbers of edges the rates are closer. The remaining difference depends on which
edges these are: the one recorded tree is deeper than nearly all simulated ones.`,
    rows: {
      "steady 9": ["messages/s", "Response(delta)/s", "bytes/s", "mean hops"],
      "steady 9, 8 edges": ["infos per delta message", "mean hops"],
      "steady 9, 9 edges": ["Request(delta)/s", "Response(ack)/s", "infos received/s", "mean hops"],
    },
  },
  {
    text: `**The three recordings of trees are so similar** that a median half a per cent away is outside their range.`,
    rows: {
      "steady 9-staggered": ["Response(delta)/s", "infos received/s", "fresh/s", "infos per delta message"],
      "steady 9-staggered, 8 edges": ["infos per delta message"],
    },
  },
];
