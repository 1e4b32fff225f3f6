import type { Person } from '#domain/session/access/roles.ts';
import { jsonInOneLine } from '#service/log/log-line.ts';
import type { Terminal } from '#service/terminal.ts';
import type { TokenFacts } from './frame-tokens.ts';

/** Short, because each open frame causes one every few minutes. `*`: not limited. */
export function logToken(
  terminal: Terminal,
  what: 'issued' | 'revoked',
  by: Person,
  { id, person, lifetime }: TokenFacts,
): void {
  const fields = {
    id,
    by: jsonInOneLine(by.name),
    for: jsonInOneLine(person.name),
    account: person.account === undefined ? '*' : jsonInOneLine(person.account),
    role: person.role,
    scopes: person.scopes?.join(),
    life: `${String(lifetime / 1000)}s`,
  };
  const pairs = Object.entries(fields).map((pair) => pair.join('='));
  terminal.say(`Frame token ${what}: ${pairs.join(' ')}`, { event: 'frame-token', person: by.name });
}
