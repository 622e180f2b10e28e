// The program of examples/gossipsub, which also tells its peers and how many copies of messages it has received.
import { GossipSub } from "@chainsafe/libp2p-gossipsub";
import start from "./node.mjs";

/** @type {import("gossipsim").Program} */
export default async function observed(host) {
  let router;
  let copies = 0;
  // Each simulated node has its own instance of the library, and so of this prototype.
  const { handleReceivedMessage } = GossipSub.prototype;
  GossipSub.prototype.handleReceivedMessage = function (...args) {
    router = this;
    copies++;
    return handleReceivedMessage.apply(this, args);
  };
  const peerOf = ({ remoteAddr }) => host.idOf(remoteAddr.nodeAddress().address);
  return {
    ...(await start(host)),
    observe: () => ({ copies, peers: router.components.connectionManager.getConnections().map(peerOf) }),
  };
}
