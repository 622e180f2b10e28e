// Sends each value straight to all others over UDP, and logs what it really receives.
import dgram from "node:dgram";

export default function (host) {
  const log = (event, key, id) =>
    console.log(JSON.stringify({ event, node: host.id, at: Number(process.hrtime.bigint()) / 1e6, key, id }));
  const socket = dgram.createSocket("udp4").on("message", (data) => {
    const [key, value] = JSON.parse(data);
    log("got", key, value);
    host.deliver(value);
  });
  socket.bind(7000, host.address);
  return {
    publish(key, value) {
      log("wrote", key, value);
      for (let id = 1; id <= host.nodes; id++)
        if (id !== host.id) socket.send(JSON.stringify([key, value]), 7000, host.addressOf(id));
    },
  };
}
