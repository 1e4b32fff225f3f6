import type { Clock } from '#domain/base/clock.ts';
import type { AccountId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import type { PollFailure } from '#domain/cluster/model/server-poll.ts';
import { mayPublish, type UserRights } from '#domain/session/access/rights.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { isToken, subject } from '#transport/subject.ts';
import type { Transport, TransportError } from '#transport/transport.ts';
import type { Family } from '#wire/decoded.ts';
import { allowanceFor } from '#collect/rounds/round-trips.ts';

/**
 * For polls that a screen repeats while it is shown. Their replies bypass the intake, and so the model and the
 * recording: they contain addresses, and from older servers credentials.
 */
export interface ScreenPollDeps {
  readonly transport: Pick<Transport, 'request' | 'gather' | 'server'>;
  readonly clock: Pick<Clock, 'now'>;
  readonly model: () => Pick<ClusterModel, 'accounts' | 'servers' | 'streams'>;
  readonly rights: () => UserRights;
  /** Set if the user sees only this account. */
  readonly tenant?: AccountId | undefined;
}

const nearDeadline: DurationMs = 2000;

/** The deadline of a request that any server may have to answer, the farthest included. */
export function deadlineOf({ model }: Pick<ScreenPollDeps, 'model'>): DurationMs {
  const roundTrips = [...model().servers.values()].map(({ responseTime }) => responseTime ?? 0);
  return nearDeadline + allowanceFor(Math.max(0, ...roundTrips));
}

/** Sends a monitoring request to one server. */
export async function askServer<Reply>(
  deps: ScreenPollDeps,
  name: ServerName,
  family: Family<Reply>,
  body: string,
): Promise<Result<Reply, PollFailure>> {
  const server = deps.model().servers.get(name);
  if (server?.id == null || !isResponding(server.presence) || !isToken(server.id)) return err('noResponse');
  const tokens = ['$SYS', 'REQ', 'SERVER', server.id, family.name];
  if (!mayAskServers(deps.rights(), tokens)) return err('notPermitted');
  const answer = await deps.transport.request(subject(...tokens), body, { deadlineMs: deadlineOf(deps), gzip: true });
  if (!answer.ok) return err(failureOf(deps, answer.error));
  const reply = family.read(answer.value.payload);
  return reply.ok ? ok(reply.value) : err('noResponse');
}

/** Whether a request about servers is worth sending. A tenant's account imports none. */
export function mayAskServers({ role, permissions }: UserRights, tokens: readonly string[]): boolean {
  return role !== 'tenant' && mayPublish(permissions, tokens);
}

/** A request that an observer's account does not import has no responders. */
export function failureOf({ rights }: ScreenPollDeps, { code }: TransportError): PollFailure {
  return code === 'denied' || (code === 'noResponders' && rights().role === 'observer') ? 'notPermitted' : 'noResponse';
}
