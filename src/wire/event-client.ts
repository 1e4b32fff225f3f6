import { defaultAccount } from '#domain/base/ids.ts';
import { hasFault } from '#domain/base/version.ts';
import { isSeed } from '#domain/session/access/user-keys.ts';
import type { EventClient } from '#domain/replies/client-event.ts';
import { fields, optional, textOrNull, type Decoder, type ReplyFields } from './decode.ts';

/** A client chooses these texts, even one that is refused. */
const maxLength = 128;

export const shortText: Decoder<string | null> = (value) => {
  const text = textOrNull(value);
  return text !== null && text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
};

/** The `client` of an event, without its secrets. `version`: of the server that the client is connected to. */
export function eventClient(value: unknown, version: string | null, login: 'accepted' | 'refused'): EventClient {
  const client = fields(value);
  const read = (name: string) => optional(client, name, shortText, null);
  const [user, language] = [read('user'), read('lang')];
  const isUserWithheld = user !== null && mayBeSecret(user, client, version, login);
  return {
    // A client that was refused is still in the default account, whichever it meant.
    account: login === 'accepted' ? read('acc') : null,
    name: read('name'),
    user: isUserWithheld ? null : user,
    isUserWithheld,
    address: read('host'),
    language: language === null ? null : `${language} ${read('ver') ?? ''}`.trim(),
  };
}

/**
 * Servers before 2.10.28 and 2.11.2 report a client's token as its user, and nothing marks it as one. They accept a
 * token only in the default account or through an auth callout, whose users have an issuer.
 */
function mayBeSecret(user: string, client: ReplyFields, version: string | null, login: 'accepted' | 'refused') {
  if (/^U[A-Z2-7]{55}$/.test(user)) return false;
  // The servers' own mark for a token, or a seed or JWT in the wrong field.
  if (/^\[REDACTED\]$|^eyJ/.test(user) || isSeed(user)) return true;
  if (!hasFault(version, 'tokenAsUser')) return false;
  return login === 'refused' || client['issuer_key'] !== undefined || client['acc'] === defaultAccount;
}
