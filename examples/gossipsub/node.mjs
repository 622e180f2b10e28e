// @ts-check
// js-libp2p with TCP, Noise, Yamux, identify and gossipsub, as published on npm.
import { gossipsub } from "@chainsafe/libp2p-gossipsub";
import { noise } from "@chainsafe/libp2p-noise";
import { yamux } from "@chainsafe/libp2p-yamux";
import { identify } from "@libp2p/identify";
import { tcp } from "@libp2p/tcp";
import { multiaddr } from "@multiformats/multiaddr";
import { createLibp2p } from "libp2p";

/** @type {import("gossipsim").Program} */
export default async function start(host) {
  // A mesh is only corrected when it leaves Dlo to Dhi, so those follow D.
  const D = Number(host.options.D);
  const mesh = { D, Dlo: D - 1, Dhi: D + 1, Dscore: D - 1, Dout: 1, floodPublish: false };
  const node = await createLibp2p({
    addresses: { listen: [`/ip4/${host.address}/tcp/4001`] },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    services: {
      identify: identify(),
      pubsub: gossipsub({ ...mesh, allowPublishToZeroTopicPeers: true, ...host.options }),
    },
  });
  const { pubsub } = node.services;
  pubsub.addEventListener("message", ({ detail }) => host.deliver(detail.data));
  pubsub.subscribe("news");

  /** @type {(id: number) => unknown} */
  const dial = (id) =>
    node.dial(multiaddr(`/ip4/${host.addressOf(id)}/tcp/4001`)).catch(() => setTimeout(dial, 1000, id));
  // In place of peer discovery: up to seven of the nodes before this one.
  const earlier = Array.from({ length: host.id - 1 }, (_, index) => index + 1);
  while (earlier.length > 7) earlier.splice(Math.floor(Math.random() * earlier.length), 1);
  for (const id of earlier) setTimeout(dial, 1000 + Math.random() * 2000, id);

  return {
    publish: async (_key, value) => void (await pubsub.publish("news", Buffer.from(value))),
    peers: () => node.getPeers().length,
    stop: () => node.stop(),
  };
}
