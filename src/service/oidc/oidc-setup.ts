import { err, ok, type Result } from '#lib/result.ts';
import { isLoopback } from '#service/access/addresses.ts';
import type { RolesFile } from '#service/access/roles-file.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { httpUrl, proxyFor } from '#service/http/outbound.ts';
import { readCas, systemCas } from '#service/nats/system-cas.ts';
import { readSecret } from '#service/read-secret.ts';

export interface OidcSetup {
  readonly issuer: URL;
  readonly clientId: string;
  /** These two read their files again, so that they can be rotated. `null`: a public client. */
  readonly clientSecret: () => Result<string | null, StartFailure>;
  readonly cas: () => Result<readonly string[], StartFailure>;
  readonly proxyFor: (url: URL) => Result<URL | null, StartFailure>;
  /** `null`: the usual ones, as far as the provider lists them. */
  readonly scopes: readonly string[] | null;
  /** Added to the request with which a browser is sent to the provider. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly nameClaim: string;
  /** Whoever names the claim has chosen to trust it. The default counts only if the provider vouches for it. */
  readonly needsVerifiedAddress: boolean;
  readonly groupsClaim: string;
  readonly roles: RolesFile;
}

/** Asks the provider nothing, so that the service starts while that is down. */
export function readOidcSetup(
  roles: RolesFile,
  flags: ServiceFlags,
  env: NodeJS.ProcessEnv,
): Result<OidcSetup, StartFailure> {
  const issuer = httpUrl(flags['oidc-issuer'] ?? '');
  if (issuer === null || !isIssuer(issuer))
    return err({
      problem: '--oidc-issuer must be an https:// address without a user, a query or "/.well-known/".',
      next: 'Give the "issuer" of the provider\'s /.well-known/openid-configuration, exactly as it stands there.',
    });
  const parameters = readParameters(flags['oidc-auth-params']);
  if (!parameters.ok) return parameters;
  const caFile = flags['oidc-ca'];
  const ofSystem = ok(caFile === undefined ? systemCas(env) : []);
  const setup: OidcSetup = {
    issuer,
    clientId: flags['oidc-client-id'] ?? '',
    clientSecret: () => readSecret(flags, 'oidc-client-secret-file'),
    cas: () => (caFile === undefined ? ofSystem : readCas(caFile)),
    proxyFor: (url) => proxyFor(url, env),
    scopes: flags['oidc-scopes']?.match(/[^\s,;]+/g) ?? null,
    parameters: parameters.value,
    nameClaim: flags['oidc-name-claim'] ?? 'email',
    needsVerifiedAddress: flags['oidc-name-claim'] === undefined,
    groupsClaim: flags['oidc-groups-claim'] ?? 'groups',
    roles,
  };
  return [setup.clientSecret(), setup.cas(), setup.proxyFor(issuer)].find((one) => !one.ok) ?? ok(setup);
}

/** Given the address of the document itself, the library would accept any issuer in it. */
function isIssuer({ href, origin, pathname, protocol, hostname }: URL): boolean {
  const isSafe = protocol === 'https:' || isLoopback(hostname);
  return isSafe && href === origin + pathname && !pathname.includes('/.well-known/');
}

/** These decide where the response goes and how it is checked. */
const ownParameter = /^(client_id|redirect_uri|response_\w+|request(_uri)?|scope|state|nonce|code_challenge\w*)$/;

function readParameters(query: string | undefined): Result<OidcSetup['parameters'], StartFailure> {
  if (query !== undefined && !query.split('&').every((pair) => /^[\w.-]+=[^=]+$/.test(pair)))
    return err({
      problem: '--oidc-auth-params must be of the form NAME=VALUE&NAME=VALUE.',
      next: "Give one such as 'access_type=offline&prompt=consent'. Write a = within a value as %3D.",
    });
  const parameters = Object.fromEntries(new URLSearchParams(query));
  const own = Object.keys(parameters).find((name) => ownParameter.test(name));
  if (own === undefined) return ok(parameters);
  return err({
    problem: `--oidc-auth-params cannot set ${own}, which Conclave decides itself.`,
    next: 'Remove it. The scopes follow --oidc-scopes, and the redirect URI follows --url.',
  });
}
