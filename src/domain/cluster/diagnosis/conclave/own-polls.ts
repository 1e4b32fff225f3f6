import { localMs, type DurationMs } from '#domain/base/time.ts';
import type { RequestKind } from '#domain/replies/observation.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { ClusterModel, RoundModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { bad, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { restartedServers } from '#domain/cluster/diagnosis/restart-grace.ts';
import { clusterSubject } from './cluster-subject.ts';

/** The polls that are repeated whatever is on screen, and to which every server responds. */
const regularPolls: Partial<Record<RequestKind, string>> = {
  summary: 'JSZ',
  placement: 'JSZ',
  configuration: 'JSZ',
  account: 'JSZ',
  consumers: 'JSZ',
  health: 'HEALTHZ',
};

/** A poll that is older is no longer made, for example because its page was closed. */
const maxAge: DurationMs = 600_000;

/** While all streams are polled at once, a single account is read only for an event or a page. After this time, that is over (ms). */
const accountReadOverAfter: DurationMs = 30_000;

function currentRounds({ rounds, now }: ClusterModel): readonly RoundModel[] {
  const placedAt = rounds.get('placement')?.endedAt ?? -Infinity;
  return [...rounds.values()].filter(
    ({ request, endedAt }) =>
      now - endedAt < maxAge && (request !== 'account' || placedAt - endedAt < accountReadOverAfter),
  );
}

const latestOf = (rounds: readonly RoundModel[]) => localMs(Math.max(...rounds.map(({ endedAt }) => endedAt)));

/** Servers that respond to the liveness poll keep missing another. */
export const pollsFailing: FindingRule = (input) => {
  const { model, thresholds } = input;
  const denied = input.denied() ?? [];
  const restarted = restartedServers(input);
  const awaited = [...model.servers.values()].flatMap(({ name, presence }) =>
    isInService(presence) && !restarted.has(name) ? [name] : [],
  );
  const failures = currentRounds(model).flatMap((round) => {
    const request = regularPolls[round.request];
    // An unreadable response may not show which server sent it.
    if (request === undefined || denied.includes(request) || round.undecodable.length > 0) return [];
    const servers = awaited.filter((name) => !round.answered.includes(name));
    return servers.length === 0 ? [] : [{ round, request, servers }];
  });
  if (failures.length === 0) return [];
  return bad({
    id: 'pollsFailing',
    code: 'pollsFailing',
    severity: 'P3',
    subjects: [clusterSubject(model)],
    values: {
      requests: [...new Set(failures.map(({ request }) => request))],
      servers: [...new Set(failures.flatMap(({ servers }) => servers))],
    },
    asOf: latestOf(failures.map(({ round }) => round)),
    holdFor: thresholdFor(thresholds, 'poll-failing-for'),
  });
};

/** Responses to a poll keep being undecodable. */
export const repliesUnreadable: FindingRule = ({ model, thresholds }) => {
  const rounds = currentRounds(model).filter(({ undecodable }) => undecodable.length > 0);
  const all = rounds.flatMap(({ undecodable }) => undecodable);
  const [first] = all;
  if (first === undefined) return [];
  return bad({
    id: 'repliesUnreadable',
    code: 'repliesUnreadable',
    severity: 'P3',
    subjects: [clusterSubject(model)],
    values: {
      request: first.what,
      reason: { text: first.reason },
      servers: [...new Set(all.flatMap(({ server }) => server ?? []))],
    },
    asOf: latestOf(rounds),
    holdFor: thresholdFor(thresholds, 'poll-failing-for'),
  });
};

/** Servers that the others see, but whose monitoring port is not read. */
export const portsUnread: FindingRule = ({ model }) => {
  const servers = [...model.servers.values()].flatMap(({ name, presence, seenBy }) =>
    presence.kind === 'unknown' && seenBy !== undefined ? [name] : [],
  );
  if (servers.length === 0) return [];
  const code = 'portsUnread';
  return bad({ id: code, code, severity: 'P3', subjects: [clusterSubject(model)], values: { servers } });
};

/** No rule sees the consumers that the polls leave out, so whoever relies on alerts has to be told. */
export const consumersUnread: FindingRule = ({ model }) => {
  const consumers = model.summary.omittedConsumers;
  if (consumers === undefined) return [];
  const omitted = [...model.streams.values()].filter((stream) => stream.consumers?.isOmitted);
  const accounts = [...new Set(omitted.map(({ accountName }) => accountName))];
  const code = 'consumersUnread';
  return bad({ id: code, code, severity: 'P3', subjects: [clusterSubject(model)], values: { consumers, accounts } });
};
