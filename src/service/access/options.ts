import { accountId, type AccountId } from '#domain/base/ids.ts';
import { roles, type Role } from '#domain/session/access/roles.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { accountRule, isAccountName } from './holder.ts';

const text = { type: 'string' } as const;

/** The options about who is let in. */
export const accessOptions = {
  role: text,
  name: text,
  account: text,
  cluster: text,
  'admin-password-file': text,
  'auth-passwords': text,
  'auth-tokens': text,
  'auth-header': text,
  'auth-groups-header': text,
  'auth-groups-separator': text,
  'auth-roles': text,
  'oidc-issuer': text,
  'oidc-client-id': text,
  'oidc-client-secret-file': text,
  'oidc-ca': text,
  'oidc-scopes': text,
  'oidc-auth-params': text,
  'oidc-name-claim': text,
  'oidc-groups-claim': text,
  'proxy-from': { ...text, multiple: true },
  listen: text,
  url: text,
  'https-cert': text,
  'https-key': text,
  'allow-http': { type: 'boolean' },
} as const;

export const accessUsage = `People, each a viewer, operator or administrator:
  conclave open --role ROLE --name NAME     a one-time address for that person
  conclave user add NAME --role ROLE --auth-passwords FILE    asks for the password, or reads it from stdin
  conclave token add NAME --role ROLE --auth-tokens FILE      prints the token, once
  conclave user|token change NAME ...       a new password or token; with --role or --account, only that
  conclave user|token remove NAME ...

  --account ACCOUNT           with these commands: the person sees only this account
  --cluster LABEL             with "user" and "token": the role counts only in this cluster
  --admin-password-file FILE  let in the administrator "admin", with the password in this file
  --auth-passwords FILE       let in the people of this file, by name and password
  --auth-tokens FILE          let in the holders of these tokens, also as "Authorization: Bearer"
  --auth-header NAME          let in whom a proxy names in this header, such as X-Forwarded-Email
  --auth-groups-header NAME   the header with their groups, separated by commas or by --auth-groups-separator TEXT
  --auth-roles FILE           their roles, in lines of NAME:ROLE, @GROUP:ROLE or *:ROLE; ROLE@ACCOUNT for a tenant,
                              LABEL=ROLE for one cluster
  --proxy-from ADDRESS        the proxy's IP address or CIDR range; repeatable

Single sign-on with OpenID Connect, which needs --url and --auth-roles:
  --oidc-issuer URL           the provider. Register the address of --url with /oidc/callback there
  --oidc-client-id ID         with --oidc-client-secret-file FILE, unless the client is public
  --oidc-ca FILE              the provider's private CA
  --oidc-scopes LIST          default: those of "email profile groups offline_access" that the provider lists
  --oidc-auth-params QUERY    further parameters of a sign-in, such as prompt=consent
  --oidc-name-claim NAME      default: email, if the provider has verified it
  --oidc-groups-claim NAME    default groups

From other machines, which needs one of these ways to sign in:
  --url URL                   the one address that people open, such as https://console.example.com
  --listen ADDRESS            an IP address of this machine, or 0.0.0.0; default 127.0.0.1
  --https-cert FILE           serve HTTPS with this certificate, and --https-key FILE
  --allow-http                accept that passwords and cookies cross a network unencrypted`;

export function readRole(word: string | undefined): Result<Role, StartFailure> {
  const role = roles.find((one) => one === word);
  if (role !== undefined) return ok(role);
  const problem = word === undefined ? '--role is missing.' : 'There is no such role.';
  return err({ problem, next: 'Use --role viewer, operator or administrator.' });
}

export function readAccount(word: string | undefined): Result<{ readonly account?: AccountId }, StartFailure> {
  if (word === undefined) return ok({});
  return isAccountName(word)
    ? ok({ account: accountId(word) })
    : err({ problem: 'This account cannot be used.', next: accountRule });
}
