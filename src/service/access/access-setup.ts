import type { BlockList } from 'node:net';
import { err, ok, type Result } from '../../lib/result';
import type { ServiceFlags } from '../command-line';
import type { StartFailure } from '../failure';
import { watchCertificate, type Certificate } from '../http/certificate';
import type { Terminal } from '../terminal';
import { readProxies } from './addresses';
import { passwordFile, tokensFile, type CredentialFile } from './credentials';
import { watchEntries } from './entry-file';
import { readExposure, type Exposure } from './exposure';
import { rolesFile } from './proxy-roles';
import type { ProxyIdentity } from './proxy-way';
import type { Watched } from './watched';

/** Who can reach the service, and how people sign in. `null`: not offered. */
export interface AccessSetup extends Exposure {
  readonly certificate: Watched<Certificate> | null;
  readonly passwords: CredentialFile | null;
  readonly tokens: CredentialFile | null;
  readonly identity: ProxyIdentity | null;
  readonly proxies: BlockList;
}

type Flag = keyof ServiceFlags;

/** An option, one that it needs, and what that one is. */
const needs: readonly (readonly [Flag, Flag, string])[] = [
  ['auth-header', 'proxy-from', 'the address from which the proxy connects. Anyone else could send the header too'],
  ['auth-header', 'auth-roles', 'a file with lines such as alice:operator, @sre:administrator or *:viewer'],
  ['auth-roles', 'auth-header', 'the header in which the proxy names the person, such as X-Forwarded-Email'],
  ['auth-groups-header', 'auth-header', 'the header in which the proxy names the person, such as X-Forwarded-Email'],
  ['https-cert', 'https-key', "the file with the certificate's key. It may be the same file"],
  ['https-key', 'https-cert', 'the file with the certificate and its chain'],
];

export function readAccess(flags: ServiceFlags, terminal: Pick<Terminal, 'warn'>): Result<AccessSetup, StartFailure> {
  const unmet = needs.find(([given, needed]) => flags[given] !== undefined && flags[needed] === undefined);
  if (unmet) return err({ problem: `--${unmet[0]} needs --${unmet[1]}.`, next: `Add it with ${unmet[2]}.` });
  const exposure = readExposure(flags);
  if (!exposure.ok) return exposure;
  const proxies = readProxies(flags['proxy-from'] ?? []);
  if (!proxies.ok) return proxies;
  const certificate = ifGiven(flags['https-cert'], (path) =>
    watchCertificate(path, flags['https-key'] ?? '', terminal),
  );
  if (!certificate.ok) return certificate;
  const passwords = ifGiven(flags['auth-passwords'], (path) => watchEntries(path, passwordFile, terminal));
  if (!passwords.ok) return passwords;
  const tokens = ifGiven(flags['auth-tokens'], (path) => watchEntries(path, tokensFile, terminal));
  if (!tokens.ok) return tokens;
  const identity = ifGiven(flags['auth-roles'], (path) => readIdentity(path, flags, terminal));
  if (!identity.ok) return identity;
  return ok({
    ...exposure.value,
    certificate: certificate.value,
    passwords: passwords.value,
    tokens: tokens.value,
    identity: identity.value,
    proxies: proxies.value,
  });
}

function readIdentity(
  rolesPath: string,
  flags: ServiceFlags,
  terminal: Pick<Terminal, 'warn'>,
): Result<ProxyIdentity, StartFailure> {
  const [userHeader = '', groupsHeader] = [flags['auth-header'], flags['auth-groups-header']].map((header) =>
    header?.toLowerCase(),
  );
  if (![userHeader, groupsHeader ?? userHeader].every((header) => /^[\w-]+$/.test(header)))
    return err({
      problem: "--auth-header and --auth-groups-header take only a header's name.",
      next: 'Give one such as X-Forwarded-Email, without a colon or a value.',
    });
  const roles = watchEntries(rolesPath, rolesFile, terminal);
  return roles.ok ? ok({ userHeader, groupsHeader, roles: roles.value }) : roles;
}

function ifGiven<T>(
  path: string | undefined,
  read: (path: string) => Result<T, StartFailure>,
): Result<T | null, StartFailure> {
  return path === undefined ? ok(null) : read(path);
}
