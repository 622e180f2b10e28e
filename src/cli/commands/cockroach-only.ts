import { UserError } from "../../kernel/user-error.ts";
import { isCockroach } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/**
 * Throws `UserError` if the scenario has another protocol than CockroachDB's and one of these, by its name, is asked
 * for.
 */
export function refuseCockroachOnly({ name, protocol }: Scenario, asked: Readonly<Record<string, boolean>>): void {
  const [what] = Object.entries(asked).find(([, isAsked]) => isAsked) ?? [];
  if (what !== undefined && !isCockroach(protocol))
    throw new UserError(`${what} works only with CockroachDB's protocol, and ${name} runs ${protocol.preset}`);
}
