import { text } from 'node:stream/consumers';
import type { Person } from '#domain/session/access/roles.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { Admission, HttpRefusal } from '#service/access/admission.ts';
import { noTenants } from '#service/access/refusals.ts';
import type { HttpCall } from '#service/http/place.ts';
import { refuse, sendJson } from '#service/http/reply.ts';
import { terminalOf, type Terminal } from '#service/terminal.ts';
import { tokenLimits, type FrameTokens, type IssuedToken } from './frame-tokens.ts';
import { logToken } from './token-log.ts';
import { readTokenRequest } from './token-request.ts';

export const frameTokensPath = '/frame-tokens';

export interface TokensRouteDeps {
  readonly frameTokens: FrameTokens;
  readonly terminal: Terminal;
}

const maxBodyBytes = 4096;

const noSuchRequest: HttpRefusal = {
  status: 405,
  text: 'POST /frame-tokens issues a token. DELETE /frame-tokens/ID and DELETE /frame-tokens?name=NAME revoke.',
};
const tooLong: HttpRefusal = {
  status: 413,
  text: `The body needs a Content-Length of at most ${String(maxBodyBytes)} bytes.`,
  headers: { Connection: 'close' },
};
const otherAccount: HttpRefusal = { status: 403, text: 'You can issue tokens only for your own account.' };
const briefIssuer: HttpRefusal = {
  status: 403,
  text: 'A sign-in through the proxy cannot issue frame tokens, because they would end with it within minutes. Send an administrator\'s token of --auth-tokens, as "Authorization: Bearer TOKEN".',
};
const invalidQuery: HttpRefusal = {
  status: 400,
  text: "Name a token as /frame-tokens/ID, or a person's as /frame-tokens?name=NAME, optionally with &account=ACCOUNT.",
};
const tooMany: Readonly<Record<keyof typeof tokenLimits, HttpRefusal>> = {
  inAll: { status: 503, text: `The service has ${String(tokenLimits.inAll)} valid frame tokens, which is its limit.` },
  ofAccount: {
    status: 429,
    text: `This account has ${String(tokenLimits.ofAccount)} valid tokens, which is the limit.`,
  },
  ofPerson: { status: 429, text: `This person has ${String(tokenLimits.ofPerson)} valid tokens, which is the limit.` },
};

/**
 * Issues and revokes the tokens of the cluster under whose path it is asked. The issuer is an administrator without
 * scopes, so only an account can limit what it gives.
 */
export async function serveFrameTokens(deps: TokensRouteDeps, call: HttpCall, issuer: Admission): Promise<void> {
  const { request, response, target } = call;
  const isIssue = request.method === 'POST' && target.pathname === frameTokensPath;
  const result = isIssue ? await issue(deps, call, issuer) : revoke(deps, call, issuer.person);
  if (result.ok) sendJson(response, result.value, isIssue ? 201 : 200);
  else refuse(response, result.error);
}

async function issue(
  { frameTokens, terminal }: TokensRouteDeps,
  { request, cluster }: HttpCall,
  issuer: Admission,
): Promise<Result<IssuedToken, HttpRefusal>> {
  if (issuer.isBrief === true) return err(briefIssuer);
  if (!(Number(request.headers['content-length']) <= maxBodyBytes)) return err(tooLong);
  const asked = readTokenRequest(await text(request));
  if (!asked.ok) return err({ status: 400, text: asked.error });
  if (!isWithin(issuer.person, asked.value.person)) return err(otherAccount);
  if (asked.value.person.account !== undefined && cluster.hasSharedPrefix) return err(noTenants);
  const issued = frameTokens.issue({ ...asked.value, cluster: cluster.id, isIssuerValid: issuer.isStillValid });
  if (!issued.ok) return err(tooMany[issued.error]);
  logToken(terminalOf(cluster.label, terminal), 'issued', issuer.person, { ...asked.value, id: issued.value.id });
  return issued;
}

function revoke(
  { frameTokens, terminal }: TokensRouteDeps,
  { request, target, cluster }: HttpCall,
  issuer: Person,
): Result<{ readonly revoked: number }, HttpRefusal> {
  if (request.method !== 'DELETE') return err(noSuchRequest);
  const id = target.pathname.slice(frameTokensPath.length + 1);
  const { name, account, ...others } = Object.fromEntries(target.searchParams);
  const isValid = id === '' ? name !== undefined && Object.keys(others).length === 0 : target.search === '';
  if (!isValid) return err(invalidQuery);
  const isNamed = (person: Person) =>
    person.name === name?.normalize() && (account === undefined || person.account === account);
  const revoked = frameTokens.revoke(
    cluster.id,
    (token) => isWithin(issuer, token.person) && (token.id === id || isNamed(token.person)),
  );
  for (const token of revoked) logToken(terminalOf(cluster.label, terminal), 'revoked', issuer, token);
  return ok({ revoked: revoked.length });
}

function isWithin(issuer: Person, person: Person): boolean {
  return issuer.account === undefined || issuer.account === person.account;
}
