// @ts-check
// The program of cluster.ts.

/** @param {object} host */
module.exports = (host) => ({
  /** @param {(host: object, node: object) => unknown} code */
  run(code) {
    return code(host, this);
  },
});
