/** What was on the wire at one moment, from its link layer on. */
export interface CapturedPacket {
  /** Nanoseconds since 1970. */
  readonly time: bigint;
  /** What begins it, as in the registry of tcpdump's link types: 1 is Ethernet. */
  readonly linkType: number;
  /** The end of a long packet may be missing. */
  readonly data: Buffer;
}

/** Maps a pcap file's magic number to its byte order and the nanoseconds in its unit of time. */
const pcapKinds: ReadonlyMap<number, { readonly isLittle: boolean; readonly unit: bigint }> = new Map([
  [0xd4c3b2a1, { isLittle: true, unit: 1000n }],
  [0xa1b2c3d4, { isLittle: false, unit: 1000n }],
  [0x4d3cb2a1, { isLittle: true, unit: 1n }],
  [0xa1b23c4d, { isLittle: false, unit: 1n }],
]);

/** The first four bytes of a pcapng file, and the type of its first block. */
const sectionHeader = 0x0a0d0d0a;

/** The packets of a capture in their order; what is cut off at its end is left out. */
export function packetsIn(file: Buffer): Generator<CapturedPacket, undefined> {
  return file.readUInt32BE(0) === sectionHeader ? packetsInPcapng(file) : packetsInPcap(file);
}

function* packetsInPcap(file: Buffer): Generator<CapturedPacket, undefined> {
  const { isLittle, unit } = pcapKinds.get(file.readUInt32BE(0)) ?? { isLittle: true, unit: 1n };
  const uint32 = (at: number) => (isLittle ? file.readUInt32LE(at) : file.readUInt32BE(at));
  const linkType = uint32(20) & 0xffff;
  for (let at = 24; at + 16 <= file.length;) {
    const end = at + 16 + uint32(at + 8);
    if (end > file.length) return;
    const time = BigInt(uint32(at)) * 1_000_000_000n + BigInt(uint32(at + 4)) * unit;
    yield { time, linkType, data: file.subarray(at + 16, end) };
    at = end;
  }
}

interface Interface {
  readonly linkType: number;
  /** Units of its times in a second. */
  readonly resolution: bigint;
}

/** draft-ietf-opsawg-pcapng: blocks of type, length, content and length again. */
function* packetsInPcapng(file: Buffer): Generator<CapturedPacket, undefined> {
  let isLittle = true;
  let interfaces: Interface[] = [];
  const uint32 = (at: number) => (isLittle ? file.readUInt32LE(at) : file.readUInt32BE(at));
  for (let at = 0; at + 12 <= file.length;) {
    const isSection = file.readUInt32BE(at) === sectionHeader;
    if (isSection) {
      isLittle = file.readUInt32LE(at + 8) === 0x1a2b3c4d;
      interfaces = [];
    }
    const [type, length] = [uint32(at), uint32(at + 4)];
    if (length < 12 || length % 4 !== 0 || at + length > file.length) return;
    const block = file.subarray(at, at + length);
    if (type === 1 && length >= 20) interfaces.push(interfaceIn(block, isLittle));
    if (type === 6 && length >= 32) {
      const { linkType, resolution } = interfaces[uint32(at + 8)] ?? { linkType: 1, resolution: 1_000_000n };
      const units = (BigInt(uint32(at + 12)) << 32n) | BigInt(uint32(at + 16));
      const data = block.subarray(28, Math.min(28 + uint32(at + 20), length - 4));
      yield { time: (units * 1_000_000_000n) / resolution, linkType, data };
    }
    at += length;
  }
}

function interfaceIn(block: Buffer, isLittle: boolean): Interface {
  const uint16 = (at: number) => (isLittle ? block.readUInt16LE(at) : block.readUInt16BE(at));
  let resolution = 1_000_000n;
  for (let at = 16; at + 8 <= block.length; at += 4 + 4 * Math.ceil(uint16(at + 2) / 4)) {
    // if_tsresol: a power of ten, or of two where the first bit is set.
    const value = block.readUInt8(at + 4);
    if (uint16(at) === 9) resolution = value < 128 ? 10n ** BigInt(value) : 2n ** BigInt(value - 128);
  }
  return { linkType: uint16(8), resolution };
}
