import type { BlockList } from 'node:net';
import { err, ok, type Result } from '#lib/result.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { watchCertificate, type Certificate } from '#service/http/certificate.ts';
import { readOidcSetup, type OidcSetup } from '#service/oidc/oidc-setup.ts';
import type { Terminal } from '#service/terminal.ts';
import { readProxies } from './addresses.ts';
import { passwordFile, tokensFile, type CredentialFile } from './credentials.ts';
import { watchEntries } from './entry-file.ts';
import { readExposure, type Exposure } from './exposure.ts';
import { watchAdminPassword } from './first-administrator.ts';
import { rolesFile, type RolesFile } from './roles-file.ts';
import type { ProxyIdentity } from './proxy-way.ts';
import type { Watched } from './watched.ts';

/** Who can reach the service, and how people sign in. `null`: not offered. */
export interface AccessSetup extends Exposure {
  readonly certificate: Watched<Certificate> | null;
  readonly adminPassword: CredentialFile | null;
  readonly passwords: CredentialFile | null;
  readonly tokens: CredentialFile | null;
  readonly identity: ProxyIdentity | null;
  readonly oidc: OidcSetup | null;
  readonly proxies: BlockList;
}

type Flag = keyof ServiceFlags;

/** An option, one that it needs, and what that one is. */
const needs: readonly (readonly [Flag, Flag, string])[] = [
  ['auth-header', 'proxy-from', 'the address from which the proxy connects. Anyone else could send the header too'],
  ['auth-header', 'auth-roles', 'a file with lines such as alice:operator, @sre:administrator or *:viewer'],
  ['auth-groups-separator', 'auth-groups-header', 'the header in which the proxy lists the groups'],
  ['oidc-issuer', 'oidc-client-id', 'the ID under which the provider knows Conclave'],
  ['oidc-issuer', 'url', 'the address that people open, to which the provider sends them back'],
  ['oidc-issuer', 'auth-roles', 'a file with lines such as alice@example.com:operator or @sre:administrator'],
  ['auth-groups-header', 'auth-header', 'the header in which the proxy names the person, such as X-Forwarded-Email'],
  ['https-cert', 'https-key', "the file with the certificate's key. It may be the same file"],
  ['https-key', 'https-cert', 'the file with the certificate and its chain'],
];

/** `labels`: those of the clusters, which the files of people may name. */
export function readAccess(
  flags: ServiceFlags,
  env: NodeJS.ProcessEnv,
  labels: readonly string[],
  terminal: Pick<Terminal, 'warn'>,
): Result<AccessSetup, StartFailure> {
  const unmet = needs.find(([given, needed]) => flags[given] !== undefined && flags[needed] === undefined);
  if (unmet) return err({ problem: `--${unmet[0]} needs --${unmet[1]}.`, next: `Add it with ${unmet[2]}.` });
  const orphan = orphanIn(flags);
  if (orphan !== null) return err(orphan);
  const exposure = readExposure(flags);
  if (!exposure.ok) return exposure;
  const proxies = readProxies(flags['proxy-from'] ?? []);
  if (!proxies.ok) return proxies;
  const certificate = ifGiven(flags['https-cert'], (path) =>
    watchCertificate(path, flags['https-key'] ?? '', terminal),
  );
  if (!certificate.ok) return certificate;
  const adminPassword = ifGiven(flags['admin-password-file'], (path) =>
    watchAdminPassword(path, flags.url ?? '', terminal),
  );
  if (!adminPassword.ok) return adminPassword;
  const passwords = ifGiven(flags['auth-passwords'], (path) => watchEntries(path, passwordFile, labels, terminal));
  if (!passwords.ok) return passwords;
  const tokens = ifGiven(flags['auth-tokens'], (path) => watchEntries(path, tokensFile, labels, terminal));
  if (!tokens.ok) return tokens;
  const roles = ifGiven(flags['auth-roles'], (path) => watchEntries(path, rolesFile, labels, terminal));
  if (!roles.ok) return roles;
  const identity = roles.value && 'auth-header' in flags ? readIdentity(roles.value, flags) : ok(null);
  if (!identity.ok) return identity;
  const oidc = roles.value && 'oidc-issuer' in flags ? readOidcSetup(roles.value, flags, env) : ok(null);
  if (!oidc.ok) return oidc;
  return ok({
    ...exposure.value,
    certificate: certificate.value,
    adminPassword: adminPassword.value,
    passwords: passwords.value,
    tokens: tokens.value,
    identity: identity.value,
    oidc: oidc.value,
    proxies: proxies.value,
  });
}

function orphanIn(flags: ServiceFlags): StartFailure | null {
  if ('oidc-issuer' in flags) return null;
  const ofProvider = Object.keys(flags).find((name) => name.startsWith('oidc-'));
  if (ofProvider !== undefined)
    return { problem: `--${ofProvider} needs --oidc-issuer.`, next: "Add it with the provider's URL." };
  if ('auth-header' in flags || !('auth-roles' in flags)) return null;
  return { problem: '--auth-roles needs --auth-header or --oidc-issuer.', next: 'Add the one that names the people.' };
}

function readIdentity(roles: RolesFile, flags: ServiceFlags): Result<ProxyIdentity, StartFailure> {
  const [userHeader = '', groupsHeader] = [flags['auth-header'], flags['auth-groups-header']].map((header) =>
    header?.toLowerCase(),
  );
  if (![userHeader, groupsHeader ?? userHeader].every((header) => /^[\w-]+$/.test(header)))
    return err({
      problem: "--auth-header and --auth-groups-header take only a header's name.",
      next: 'Give one such as X-Forwarded-Email, without a colon or a value.',
    });
  return ok({ userHeader, groupsHeader, groupsSeparator: flags['auth-groups-separator'] ?? ',', roles });
}

function ifGiven<T>(
  path: string | undefined,
  read: (path: string) => Result<T, StartFailure>,
): Result<T | null, StartFailure> {
  return path === undefined ? ok(null) : read(path);
}
