/**
 * What a capture notes of a run, by its first word. Connections are numbered from 0 in the order in which they are
 * followed; so are streams.
 *
 *     connection   client | server                                          ids of nodes
 *     packet       connection | side | bytes | time (2 words) | purpose
 *     message      stream | side | opening | see message-notes.ts           what the next packet carries
 *     over         stream                                                   no message follows on it
 *     received     connection | side | bytes
 *     written      time (2 words)                                           nothing earlier follows
 */
export const captureNote = { connection: 0, packet: 1, message: 2, over: 3, received: 4, written: 5 } as const;

export const purposes = ["message", "handshake", "heartbeat", "reset", "acknowledgement", "again"] as const;
