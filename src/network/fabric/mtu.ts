/** The largest IP packet on every link, in bytes: Ethernet's. */
export const mtu = 1500;
