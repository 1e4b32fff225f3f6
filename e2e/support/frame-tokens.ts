import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { frameProtocol } from '#domain/session/access/frame-tokens.ts';
import type { Role } from '#domain/session/access/roles.ts';
import { scopes, type Scope } from '#domain/session/access/scopes.ts';
import { hashToken, newToken } from '#service/access/credentials.ts';
import type { IssuedToken } from '#service/frames/frame-tokens.ts';
import { afterServices, startService, type TestService, type TestServiceOptions } from './service.ts';
import { ask, openSocket } from './service-client.ts';

/** By default for alice, an operator of the whole cluster with all scopes, for 10 minutes. */
export interface WantedToken {
  readonly name?: string;
  readonly role?: Role;
  readonly account?: string | null;
  readonly scopes?: readonly Scope[];
  /** In seconds. */
  readonly expiresIn?: number;
}

export interface FrameService extends TestService {
  /** The token of the administrator "backend", the only line of `tokensFile`. */
  readonly adminToken: string;
  readonly tokensFile: string;
  issue(wanted?: WantedToken): Promise<IssuedToken>;
  revoke(token: IssuedToken): Promise<void>;
}

export const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

/** Starts a service that issues frame tokens, and that these origins may frame. */
export async function startFrameService(
  options: TestServiceOptions,
  origins: readonly string[] = [],
): Promise<FrameService> {
  const folder = makeTemporaryFolder();
  afterServices(() => rmSync(folder, { recursive: true }));
  const [adminToken, tokensFile] = [newToken(), join(folder, 'tokens')];
  writeFileSync(tokensFile, `backend:administrator:${hashToken(adminToken)}\n`, { mode: 0o600 });
  const service = await startService({
    ...options,
    config: { ...options.config, embed: { origins } },
    args: [...(options.args ?? []), '--auth-tokens', tokensFile],
  });
  return {
    ...{ ...service, adminToken, tokensFile },
    issue: (wanted) => issueToken(service, adminToken, wanted),
    async revoke({ id }) {
      const { status, body } = await ask(service, 'DELETE', `/frame-tokens/${id}`, bearer(adminToken));
      if (status !== 200) throw new Error(body);
    },
  };
}

/** `url` may end in a cluster's path. */
export async function issueToken({ url }: { readonly url: string }, adminToken: string, wanted: WantedToken = {}) {
  const body = JSON.stringify({ name: 'alice', role: 'operator', account: null, scopes, ...wanted });
  const reply = await fetch(`${url}/frame-tokens`, { method: 'POST', headers: bearer(adminToken), body });
  if (reply.status !== 201) throw new Error(await reply.text());
  return (await reply.json()) as IssuedToken;
}

/** Opens the socket as a frame of the given build does. `page` names it for a renewal. */
export function openFrameSocket(service: { readonly url: string }, token: IssuedToken, build: string, page = 'page') {
  const headers = { origin: new URL(service.url).origin };
  return openSocket(service, headers, `${build}&frame&page=${page}`, [frameProtocol, token.value]);
}
