import { once } from "node:events";
import { createServer } from "node:net";

// Each worker has a range of its own, below the ephemeral ports, so that no other socket takes a port before its test does.
const perWorker = 200;
const first = 10_000 + perWorker * (Number(process.env.VITEST_POOL_ID ?? 0) % 64);
/** Two checkouts that are tested at once are unlikely to start at the same port. */
let turn = process.pid;

/** A port on loopback at which nothing listens. */
export async function freePort(): Promise<number> {
  for (let attempt = 0; attempt < perWorker; attempt++) {
    const port = first + (turn++ % perWorker);
    const server = createServer().listen(port, "127.0.0.1");
    if ((await once(server, "listening").catch(() => null)) === null) continue;
    await once(server.close(), "close");
    return port;
  }
  throw new Error(`no port is free from ${first} to ${first + perWorker - 1}`);
}

export const freeAddress = async () => `127.0.0.1:${await freePort()}`;
