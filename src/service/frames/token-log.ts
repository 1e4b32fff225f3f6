import type { Person } from '../../domain/session/access/roles';
import type { TokenFacts } from './frame-tokens';

/** Short, because each open frame causes one every few minutes. `*`: not limited. */
export function tokenLine(what: 'issued' | 'revoked', by: Person, { id, person, lifetime }: TokenFacts): string {
  const fields = {
    id,
    by: quoted(by.name),
    for: quoted(person.name),
    account: person.account === undefined ? '*' : quoted(person.account),
    role: person.role,
    scopes: person.scopes?.join() ?? '*',
    life: `${String(lifetime / 1000)}s`,
  };
  const pairs = Object.entries(fields).map((pair) => pair.join('='));
  return `Frame token ${what}: ${pairs.join(' ')}`;
}

/** JSON leaves Unicode's line and paragraph separators as they are, and some readers of logs break lines there. */
function quoted(text: string): string {
  return JSON.stringify(text).replaceAll(/[\u2028\u2029]/gu, (one) => `\\u${one.charCodeAt(0).toString(16)}`);
}
