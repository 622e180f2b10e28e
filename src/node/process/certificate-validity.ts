import { X509Certificate } from "node:crypto";
import type { Credentials } from "../grpc/credentials.ts";

/** Milliseconds since 1970. */
interface Period {
  readonly from: number;
  readonly to: number;
}

/** Watches the dates of a node's certificates. TLS checks them only on new connections, so an expiry would show late. */
export class CertificateValidity {
  problem: string | null = null;
  readonly #warn: (text: string) => void;
  /** One valid period is enough for each, since a bundle of CAs may still list a retired one. */
  #certificates: { readonly name: string; readonly periods: readonly Period[] }[] = [];

  constructor(warn: (text: string) => void) {
    this.#warn = warn;
  }

  set({ server, client }: Credentials): void {
    this.#certificates = [server, client].flatMap(({ cert, ca }) => [
      { name: "the node's TLS certificate", periods: periodsOf(cert).slice(0, 1) },
      { name: "the CA's certificate", periods: periodsOf(ca) },
    ]);
    this.check();
  }

  /** Warns once of each new problem. */
  check(): void {
    const now = Date.now();
    const [problem = null] = this.#certificates.flatMap(({ name, periods }) => {
      const last = periods.at(-1);
      if (last === undefined || periods.some(({ from, to }) => from <= now && now <= to)) return [];
      const [state, date] = now < last.from ? ["is not valid until", last.from] : ["expired at", last.to];
      return `${name} ${state} ${new Date(date).toISOString()}, so new connections will fail`;
    });
    const isNew = problem !== this.problem;
    this.problem = problem;
    if (isNew && problem !== null) this.#warn(problem);
  }
}

function periodsOf(pem: string): Period[] {
  return (pem.match(/-----BEGIN [A-Z\d ]*CERTIFICATE-----[^-]+-----END [A-Z\d ]+-----/g) ?? []).flatMap((block) => {
    try {
      const { validFrom, validTo } = new X509Certificate(block);
      const [from, to] = [Date.parse(validFrom), Date.parse(validTo)];
      return Number.isNaN(from + to) ? [] : { from, to };
    } catch {
      // TLS tolerates a damaged entry in a bundle.
      return [];
    }
  });
}
