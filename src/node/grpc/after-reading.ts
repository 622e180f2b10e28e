/**
 * Ends a stream or a session once Node.js has finished with the bytes that it is reading. Handlers of `data`, `stream`
 * and `trailers` run inside nghttp2, which goes on using what a reset or a `destroy` frees there (nodejs/node#64113,
 * #64850).
 */
export function afterReading(end: () => void): void {
  setImmediate(end);
}
