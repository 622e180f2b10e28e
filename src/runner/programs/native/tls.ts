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
import { PaddingFilter, padSignatures } from "./tls-padding.ts";
import { SessionCache, ticketSurplus } from "./tls-sessions.ts";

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

const sessions = new SessionCache();
/** OpenSSL's default, in seconds. */
const sessionLifetime = 7200;
const now = () => (lifeInTurn()?.host.now() ?? 0) / millisecond;

export function virtualizeTls(factory: HandleFactory): void {
  const sample = {};
  new net.Socket({ handle: sample, manualStart: true } as net.SocketConstructorOpts);
  const owner = symbolOn(sample, "owner_symbol");
  const prototype = tls.TLSSocket.prototype as InternalSocket;
  const real = prototype._wrapHandle;
  prototype._wrapHandle = function (wrapped, handle, ...rest) {
    expectNativeWork("tls");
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
