import * as v from 'valibot';
import type { ActivityRow, ClusterEventKind } from '#domain/actions/audit/activity.ts';
import type { ActionName } from '#domain/actions/commands/action-name.ts';
import type { NotVerifiedReason } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { EvacuationRun } from '#domain/actions/evacuation/evacuation.ts';
import { accountId, peerId, type StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { EventChannel } from '#domain/replies/client-event.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import { mebibyte, saved, type HistoryPart } from './history-format.ts';

const { time, count, server, domain, stream, consumer, code, list, kind, numbers } = saved;
const text = v.nullable(v.string());

/** When Conclave was last known to be running. */
export const alivePart: HistoryPart<LocalMs, never> = { name: 'alive', maxBytes: 1024, head: time, item: v.never() };

const digits = v.pipe(v.string(), v.regex(/^\d{1,20}$/));

export const savedPart = v.variant('kind', [
  kind('server', { server }),
  kind('meta', { domain }),
  kind('stream', { stream }),
  kind('consumer', { consumer }),
]);

const row = {
  id: v.string(),
  at: time,
  since: time,
  times: count,
  subject: v.string(),
  from: text,
  to: text,
  place: v.nullable(savedPart),
  account: v.exactOptional(v.pipe(v.string(), v.transform(accountId))),
  client: v.exactOptional(
    v.object({ account: text, name: text, user: text, isUserWithheld: v.boolean(), address: text, language: text }),
  ),
  person: v.exactOptional(v.string()),
  changes: v.exactOptional(list(v.object({ field: v.string(), from: text, to: text }))),
  amount: v.exactOptional(v.number()),
  sequence: v.exactOptional(digits),
  isPolled: v.exactOptional(v.literal(true)),
  isRoutine: v.exactOptional(v.literal(true)),
};

export const activityPart: HistoryPart<null, ActivityRow> = {
  name: 'activity',
  maxBytes: 2 * mebibyte,
  head: v.null(),
  item: v.union([
    kind('action', {
      ...row,
      action: code<ActionName>(),
      outcome: v.picklist(['verified', 'notVerified', 'failed', 'aborted']),
    }),
    kind('link', { ...row, state: code<ConnectionState>() }),
    kind('notRunning', row),
    kind('flood', { ...row, channel: code<EventChannel>() }),
    v.object({ ...row, kind: code<ClusterEventKind>() }),
  ]),
};

const peer = v.pipe(v.string(), v.transform(peerId));

export const leadersPart = {
  name: 'leaders',
  maxBytes: mebibyte,
  /** The names of the peers. */
  head: list(v.tuple([peer, server])),
  item: v.object({
    domain,
    evidence: list(
      v.variant('kind', [
        kind('elected', { at: time, id: v.string(), leader: peer }),
        kind('led', { at: time, leader: server }),
        kind('without', { at: time, since: time, why: v.picklist(['electing', 'noQuorum']) }),
        kind('unseen', { at: time }),
      ]),
    ),
  }),
};

const failure = v.variant('kind', [
  kind('notVerified', { reason: code<NotVerifiedReason>() }),
  kind('failed', { code: v.nullable(v.number()), description: v.string() }),
  kind('aborted', { reason: code<RefusalReason | 'planChanged'>() }),
]);

const alarm = v.variant('kind', [
  v.object({ kind: v.picklist(['linkNotLive', 'noMetaLeader', 'noSpareVote', 'memberUnknown', 'leadsMetaStill']) }),
  kind('serverSilent', { server }),
  kind('streamStopped', { stream }),
  kind('moveFailed', { stream }),
  kind('requestFailed', { outcome: failure }),
]);

/** The unfinished evacuation, if there is one, and its streams. */
export const evacuationPart: HistoryPart<Omit<EvacuationRun, 'streams' | 'sent'> | null, StreamKey> = {
  name: 'evacuation',
  maxBytes: 2 * mebibyte,
  head: v.nullable(
    v.object({
      server,
      domain,
      pace: v.picklist(['paced', 'allAtOnce']),
      state: v.variant('kind', [
        kind('running', {}),
        kind('cancelling', {}),
        kind('paused', { interrupted: v.exactOptional(v.picklist(['running', 'cancelling'])) }),
        kind('stopped', { alarm }),
      ]),
      startedAt: time,
      failed: v.array(v.object({ stream, outcome: failure })),
      stepDowns: count,
      askedAll: v.boolean(),
    }),
  ),
  item: stream,
};

export const lagPart = {
  name: 'lag',
  maxBytes: 15 * mebibyte,
  head: v.object({
    startedAt: time,
    until: time,
    blind: list(v.object({ from: v.number(), to: v.nullable(v.number()) })),
  }),
  item: v.union([
    v.object({ stream, server, points: numbers }),
    v.object({ stream, servers: list(server), since: time }),
  ]),
};
