// Programs get Node's own TLS. Its bytes differ from run to run, but their number must not.

import { constants } from "node:crypto";
import net from "node:net";
import tls from "node:tls";
import { millisecond } from "../../../kernel/time.ts";
import { lifeInTurn, refuseUse } from "../life.ts";
import { type HandleFactory, intercept, symbolOn } from "../node-internals.ts";
import { forbid } from "../patch.ts";
import {
  expectNativeWork,
  guardCallbacks,
  type JsStream,
  makeNative,
  nativeStreamOn,
  reportPlaintext,
} from "./stream.ts";

interface TlsWrap {
  /** Takes what the socket had read before TLS began. */
  receive(data: Uint8Array): void;
  loadSession(session: Buffer): void;
}

interface InternalSocket extends tls.TLSSocket {
  readonly _tlsOptions: tls.TLSSocketOptions;
  readonly _secureEstablished: boolean;
  _wrapHandle(wrapped: net.Socket | null, handle: unknown, ...rest: unknown[]): TlsWrap;
}

/** OpenSSL's default, in seconds. */
const sessionLifetime = 7200;
const now = () => (lifeInTurn()?.host.now() ?? 0) / millisecond;

export function virtualizeTls(factory: HandleFactory): void {
  const sample = {};
  new net.Socket(Object({ handle: sample, manualStart: true }));
  const owner = symbolOn(sample, "owner_symbol");
  const prototype = tls.TLSSocket.prototype as InternalSocket;
  const real = prototype._wrapHandle;
  prototype._wrapHandle = function (wrapped, handle, ...rest) {
    expectNativeWork();
    if (wrapped instanceof tls.TLSSocket) refuseUse("TLS inside TLS");
    const stream = wrapped && handle ? makeNative(wrapped) : nativeStreamOn(factory.tcp(), this, owner);
    stream.reader = this;
    if (stream.virtual !== undefined) stream.virtual.isEncrypted = true;
    if (this._tlsOptions.isServer) disableTickets(this._tlsOptions);
    const wrap = real.call(this, wrapped, stream, ...rest);
    padWrites(this, stream);
    filterReads(this, stream, wrap);
    return wrap;
  };
  intercept(prototype, "_finishInit", (socket) => lifeInTurn()?.guard(() => checkRepeatable(Object(socket))));
  guardCallbacks(prototype, ["_write", "_writev", "_final"]);
  reportPlaintext(prototype, (socket) => socket as net.Socket);
  forbid(prototype, ["renegotiate", "setMaxSendFragment"], "TLS with *");
  forbid(tls.Server.prototype, ["setTicketKeys"], "TLS with *");
}

/** A server keeps the options that it was made with. */
function serverOptions(options: tls.TLSSocketOptions): tls.TlsOptions {
  return Object(options.server ?? options);
}

function disableTickets(options: tls.TLSSocketOptions): void {
  if (serverOptions(options).ticketKeys) refuseUse("TLS with ticketKeys", "each server resumes its own sessions");
  options.secureContext ??= tls.createSecureContext(options);
  options.secureContext.context.setOptions(constants.SSL_OP_NO_TICKET);
}

function padWrites(socket: InternalSocket, stream: JsStream): void {
  const { onwrite } = stream;
  stream.onwrite = (request, buffers) => {
    const flight = Buffer.concat(buffers);
    if (flight.length < 5) return onwrite.call(stream, request, buffers);
    // The last flight is written just after the handshake has ended.
    if (socket._secureEstablished) stream.onwrite = onwrite;
    const tickets = socket._tlsOptions.isServer ? issueTickets(socket) : offeredTicket(flight);
    // After the first record, since a server may tell protocols apart by the first byte.
    const [padded, offset] = [padSignatures(flight), 5 + flight.readUInt16BE(3)];
    const data = Buffer.concat([padded.subarray(0, offset), Buffer.alloc(tickets), padded.subarray(offset)]);
    return onwrite.call(stream, request, [data]);
  };
}

/** Returns the bytes that real tickets would add to this flight. */
function issueTickets(socket: InternalSocket): number {
  const options = socket._tlsOptions;
  const { secureOptions = 0, sessionTimeout } = serverOptions(options);
  const session = socket._secureEstablished && !(secureOptions & constants.SSL_OP_NO_TICKET) && socket.getSession();
  if (!session) return 0;
  const expiresAt = now() + 1000 * (sessionTimeout || sessionLifetime);
  sessions.add({ session, issuer: Object(options.secureContext), expiresAt });
  return socket.isSessionReused() ? 0 : ticketSurplus(session).issued;
}

function offeredTicket(flight: Buffer): number {
  const offered = sessions.offeredIn(flight);
  return offered === undefined ? 0 : ticketSurplus(offered.session).offered;
}

function filterReads(socket: InternalSocket, stream: JsStream, wrap: TlsWrap): void {
  const padding = new PaddingFilter();
  const { isServer, secureContext } = socket._tlsOptions;
  let hello = isServer ? Buffer.alloc(0) : null;
  const filter = (_: unknown, values: unknown[]) => {
    const data = padding.filter(values[0] as Uint8Array);
    values[0] = data;
    hello &&= Buffer.concat([hello, data]);
    if (hello === null || hello.length < 5 || hello.length < 5 + hello.readUInt16BE(3)) return;
    const offered = sessions.offeredIn(hello);
    if (offered && offered.issuer === secureContext && now() < offered.expiresAt) wrap.loadSession(offered.session);
    hello = null;
  };
  intercept(stream, "readBuffer", filter);
  intercept(wrap, "receive", filter);
}

/** Refuses what was negotiated, if its lengths are random in a way that the padding does not cover. */
function checkRepeatable(socket: tls.TLSSocket): void {
  const refuse = (what: string, instead: string) => refuseUse(what, `its lengths do not repeat, so use ${instead}`);
  const protocol = socket.getProtocol();
  if (protocol === null) return;
  if (protocol < "TLSv1.2") refuse(protocol, "TLSv1.2 or TLSv1.3");
  const { name, standardName } = socket.getCipher();
  if (/_DHE?_|CCM_8/.test(standardName)) refuse(`TLS with the cipher ${name}`, "the default ciphers");
  const key = socket.getX509Certificate()?.publicKey;
  const kind = key?.asymmetricKeyDetails?.namedCurve ?? key?.asymmetricKeyType;
  if (kind !== undefined && !/^(?:rsa|ed\d|ml-dsa|prime256v1|secp384r1|secp521r1)/.test(kind))
    refuse(`TLS with a ${kind} key`, "RSA, Ed25519, P-256, P-384 or P-521");
}

// OpenSSL's randomness cannot be seeded, and the length of an ECDSA signature depends on it. So a signature's record
// travels with zeros that bring it to its greatest length, and the receiver drops them. No record begins with a zero.

const headerLength = 5;
const [handshake, encrypted] = [22, 23];
const [serverKeyExchange, certificateVerify] = [12, 15];

/** In DER, on P-256, P-384 and P-521. */
const maxSignatures = [72, 104, 139];
/** Each further byte that a signature falls short is about 256 times rarer. */
const maxShortfall = 7;
/** In TLS 1.3: the message's header, the algorithm, the length, the content type and the authentication tag. */
const encryptedOverhead = 4 + 2 + 2 + 1 + 16;

/** Pads the records of one flight of a handshake. */
export function padSignatures(flight: Buffer): Buffer {
  const parts: Buffer[] = [];
  let [rest, isClear] = [flight, true];
  while (rest.length >= headerLength && rest.length >= headerLength + rest.readUInt16BE(3)) {
    const record = rest.subarray(0, headerLength + rest.readUInt16BE(3));
    // In TLS 1.2, a handshake record after ChangeCipherSpec is encrypted.
    isClear &&= record[0] === handshake;
    const length = signatureLength(record, isClear);
    const max = maxSignatures.find((one) => length <= one && length >= one - maxShortfall) ?? length;
    parts.push(record, Buffer.alloc(max - length));
    rest = rest.subarray(record.length);
  }
  return Buffer.concat([...parts, rest]);
}

/** Any encrypted record may be a signature. Padding another costs a few bytes, and repeats too. */
function signatureLength(record: Buffer, isClear: boolean): number {
  const body = record.subarray(headerLength);
  if (record[0] === encrypted) return body.length - encryptedOverhead;
  if (isClear && body[0] === certificateVerify) return body.length - 8;
  // RFC 8422, 5.4: the curve and a point come first.
  return isClear && body[0] === serverKeyExchange ? body.length - 12 - (body[7] ?? 0) : 0;
}

/** Drops the zeros between the records of one direction, however its bytes are split. */
export class PaddingFilter {
  readonly #header: number[] = [];
  #remaining = 0;

  filter(data: Uint8Array): Buffer {
    const parts: Uint8Array[] = [];
    for (let offset = 0; offset < data.length;) {
      const part = data.subarray(offset, offset + (this.#remaining || 1));
      offset += part.length;
      if (this.#remaining > 0) this.#remaining -= part.length;
      else if (this.#header.length === 0 && part[0] === 0) continue;
      else if (this.#header.push(...part) === headerLength)
        this.#remaining = Buffer.from(this.#header.splice(0)).readUInt16BE(3);
      parts.push(part);
    }
    return Buffer.concat(parts);
  }
}

// A session ticket holds a random integer, which can lengthen it by a cipher block. So servers hand out session ids in
// place of tickets, sessions are resumed from this cache, and zeros make up for the difference in length.

const idLength = 32;
const [octetString, ageAdd] = [0x04, 0xae];

/** Bounds the memory of a run with many connections. An older session gets a full handshake. */
const capacity = 50_000;

interface CachedSession {
  /** As OpenSSL encodes it. */
  readonly session: Buffer;
  /** Only the server that has issued a ticket can read it. */
  readonly issuer: object;
  /** In milliseconds of virtual time. */
  readonly expiresAt: number;
}

export class SessionCache {
  readonly #byId = new Map<string, CachedSession>();

  add(entry: CachedSession): void {
    // The first octet string is the cipher.
    const id = fieldsOf(entry.session).filter(([tag]) => tag === octetString)[1];
    if (id?.length === 2 + idLength) this.#byId.set(id.toString("hex", 2), entry);
    if (this.#byId.size > capacity) this.#byId.delete(this.#byId.keys().next().value as string);
  }

  /** TLS 1.2 has the id after the random. TLS 1.3 ends with it, 7 further bytes, and a binder of 32 or 48. */
  offeredIn(clientHello: Buffer): CachedSession | undefined {
    return [44, ...[32, 48].map((binder) => clientHello.length - binder - 7 - idLength)]
      .map((offset) => this.#byId.get(clientHello.toString("hex", offset, offset + idLength)))
      .find((entry) => entry !== undefined);
  }
}

/** In TLS 1.3 a resumed id is replaced, in a record of this length, where a ticket would stay in use. */
const renewalLength = 79;

/** The bytes that tickets would add to the handshake that issues them, and to one that offers one. */
export function ticketSurplus(session: Buffer): { readonly issued: number; readonly offered: number } {
  const fields = fieldsOf(session);
  const length = fields.reduce((sum, field) => sum + (field[0] === ageAdd ? 8 : field.length), 4);
  // A key's name, an IV, the session in AES-CBC, and an HMAC.
  const surplus = 16 + 16 + 16 * (Math.floor(length / 16) + 1) + 32 - idLength;
  const isTls13 = fields[1]?.readUInt16BE(2) === 0x0304;
  return isTls13 ? { issued: 2 * surplus, offered: surplus - renewalLength } : { issued: surplus, offered: surplus };
}

/** The members of a DER sequence, each with its header. */
function fieldsOf(der: Buffer): Buffer[] {
  const lengthBytes = (offset: number) => Math.max(0, der.readUInt8(offset + 1) - 0x80);
  const fields: Buffer[] = [];
  for (let offset = 2 + lengthBytes(0); offset < der.length;) {
    const more = lengthBytes(offset);
    const end = offset + 2 + more + (more === 0 ? der.readUInt8(offset + 1) : der.readUIntBE(offset + 2, more));
    fields.push(der.subarray(offset, end));
    offset = end;
  }
  return fields;
}

const sessions = new SessionCache();
