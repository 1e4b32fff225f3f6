import { add, compare, subtract, type Count } from '#domain/base/count.ts';
import { natsCommand } from '#domain/base/shell.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { Feature } from '#domain/base/server-features.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConsumerFacts, ConsumerProgress, PriorityGroup } from '#domain/config/consumer/info.ts';
import {
  allServersSupport,
  type Action,
  type PermitContext,
  type Verification,
} from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { assetPlan, jsonBody } from './asset.ts';
import {
  consumerAddress,
  consumerBasis,
  consumerRefusal,
  factsIn,
  isSameConsumer,
  type ConsumerAddress,
} from './consumer-asset.ts';

type Delete = Extract<Command, { kind: 'consumerDelete' }>;
type Pause = Extract<Command, { kind: 'consumerPause' }>;
type Reset = Extract<Command, { kind: 'consumerReset' }>;
type Unpin = Extract<Command, { kind: 'consumerUnpin' }>;

const open: Verification = { kind: 'open', reason: 'timeout' };

/** Deletes a consumer, even an unresponsive one. A client configured to create it when missing will recreate it. */
export const consumerDelete: Action<Delete> = {
  reply: 'success',
  changesPeers: false,
  preflight: (_model, { consumer }) => ({ kind: 'consumer', consumer }),
  plan: (model, command, context) => {
    const at = consumerAddress(command.consumer);
    const facts = factsIn(context.preflight);
    return assetPlan(command, at.stream, context, {
      reason: consumerRefusal(model, at, facts, context) ?? (isSystemMade(at.stream) ? 'systemMade' : null),
      basis: consumerBasis(facts),
      effect: {
        kind: 'consumerGoes',
        ackPending: facts?.ackPending ?? null,
        pending: facts?.pending ?? null,
        waiting: facts?.waiting ?? null,
        isBound: facts?.pushBound ?? false,
      },
      request: { tokens: tokensOf('DELETE', at), body: '' },
      cli: cliOf('rm', at),
    });
  },
  verdict: (_model, { basis }, _command, preflight): Verification => {
    if (preflight.kind === 'consumerGone' || preflight.kind === 'streamGone') return deleted(false);
    const facts = factsIn(preflight);
    // Without its creation time, it cannot be distinguished from a recreated one.
    return facts !== null && basis.asked !== '' && !isSameConsumer(facts, basis) ? deleted(true) : open;
  },
};

/**
 * Pauses delivery until a given time, or resumes it. Clients can still acknowledge messages that they have.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L5194
 */
export const consumerPause: Action<Pause> = {
  reply: 'info',
  changesPeers: false,
  preflight: (_model, { consumer }) => ({ kind: 'consumer', consumer }),
  plan: (model, command, context) => {
    const at = consumerAddress(command.consumer);
    const facts = factsIn(context.preflight);
    const { until } = command;
    return assetPlan(command, at.stream, context, {
      reason: refusalSince(model, at, facts, context, 'consumerPause', (known) => pauseRefusal(until, known)),
      basis: consumerBasis(facts, String(facts?.pauseUntil ?? '')),
      effect: {
        kind: 'consumerPauses',
        pausedUntil: facts?.paused === true ? facts.pauseUntil : null,
        left: until === null || facts === null || facts.reportedAt === null ? null : until - facts.reportedAt,
        pending: facts?.pending ?? null,
      },
      request: {
        tokens: tokensOf('PAUSE', at),
        body: jsonBody({ pause_until: until === null ? null : new Date(until).toISOString() }),
      },
      cli: until === null ? cliOf('resume', at) : cliOf('pause', at, [cliTime(until)]),
    });
  },
  verdict: (_model, { basis }, { until }, preflight): Verification => {
    const facts = factsIn(preflight);
    if (facts === null || !isSameConsumer(facts, basis)) return open;
    const isAsRequested = until === null ? !facts.paused : facts.pauseUntil === until;
    return isAsRequested ? { kind: 'done', result: { kind: 'paused', until } } : open;
  },
};

/** Restarts delivery from another sequence, discarding the deliveries and acknowledgements since. */
export const consumerReset: Action<Reset> = {
  reply: 'info',
  changesPeers: false,
  preflight: (_model, { consumer }) => ({ kind: 'consumer', consumer, start: true }),
  plan: (model, command, context) => {
    const at = consumerAddress(command.consumer);
    const facts = factsIn(context.preflight);
    const { sequence } = command;
    const last = model.streams.get(at.stream)?.state?.lastSeq ?? null;
    return assetPlan(command, at.stream, context, {
      reason: refusalSince(model, at, facts, context, 'consumerReset', (known) => {
        if (sequence !== null && last !== null && compare(sequence, add(last, 1)) > 0) return 'sequenceBeyond';
        return resetRefusal(command, known, context.preflight);
      }),
      basis: consumerBasis(facts),
      effect: {
        kind: 'consumerResets',
        to: sequence === 0 ? null : facts && targetOf(command, facts),
        before: facts && progressOf(facts),
      },
      request: { tokens: tokensOf('RESET', at), body: sequence === null ? '' : jsonBody({ seq: sequence }) },
      cli: cliOf('reset', at, [], sequence === null ? [] : [`--sequence=${String(sequence)}`]),
    });
  },
  verdict: (_model, { basis, effect }, _command, preflight): Verification => {
    const now = factsIn(preflight);
    if (now === null || !isSameConsumer(now, basis) || effect.kind !== 'consumerResets') return open;
    const { before, to } = effect;
    if (before === null || to === null) return open;
    // Only a reset lowers these counters. A consumer that had delivered nothing moves forward instead.
    const wasReset =
      compare(now.delivered.consumerSeq, before.delivered.consumerSeq) < 0 ||
      compare(now.ackFloor.consumerSeq, before.ackFloor.consumerSeq) < 0 ||
      compare(now.delivered.streamSeq, before.delivered.streamSeq) < 0 ||
      isOverwritten(now, before) ||
      (before.delivered.consumerSeq === 0 && compare(now.ackFloor.streamSeq, subtract(to, 1)) >= 0);
    return wasReset ? { kind: 'done', result: { kind: 'reset', next: to } } : open;
  },
};

/**
 * Unpins a priority group's client; the next client to pull is pinned instead.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L3497
 */
export const consumerUnpin: Action<Unpin> = {
  reply: 'info',
  changesPeers: false,
  preflight: (_model, { consumer }) => ({ kind: 'consumer', consumer }),
  plan: (model, command, context) => {
    const at = consumerAddress(command.consumer);
    const facts = factsIn(context.preflight);
    const group = groupIn(facts, command.group);
    return assetPlan(command, at.stream, context, {
      reason: refusalSince(model, at, facts, context, 'consumerPause', (known) =>
        known.priorityPolicy !== 'pinned_client' || group === null || group.client === null ? 'notPinned' : null,
      ),
      basis: consumerBasis(facts, group?.client ?? ''),
      effect: { kind: 'consumerUnpins', client: group?.client ?? null, since: group?.since ?? null },
      request: { tokens: tokensOf('UNPIN', at), body: jsonBody({ group: command.group }) },
      cli: cliOf('unpin', at, [command.group]),
    });
  },
  verdict: (_model, { basis, effect }, command, preflight): Verification => {
    const facts = factsIn(preflight);
    const group = groupIn(facts, command.group);
    if (facts === null || !isSameConsumer(facts, basis) || effect.kind !== 'consumerUnpins') return open;
    // Each pin has a new id, even if the same client gets it again.
    const client = group?.client ?? null;
    return client === effect.client ? open : { kind: 'done', result: { kind: 'unpinned', client } };
  },
};

function deleted(isBack: boolean): Verification {
  return { kind: 'done', result: { kind: 'consumerDeleted', isBack } };
}

function tokensOf(call: string, { streamName, name }: ConsumerAddress): readonly string[] {
  return ['CONSUMER', call, streamName, name];
}

function cliOf(
  call: string,
  { streamName, name }: ConsumerAddress,
  more: readonly string[] = [],
  options: readonly string[] = [],
): string {
  return natsCommand(`consumer ${call}`, [streamName, name, ...more], [...options, '--force']);
}

/** Formats a time for the CLI: in UTC, rounded up to the second. */
function cliTime(at: ServerMs): string {
  return new Date(Math.ceil(at / 1000) * 1000).toISOString().slice(0, 19).replace('T', ' ');
}

/** Refuses if the servers are too old or the consumer was not read; otherwise calls `judge`. */
function refusalSince(
  model: ClusterModel,
  at: ConsumerAddress,
  facts: ConsumerFacts | null,
  context: PermitContext,
  feature: Feature,
  judge: (facts: ConsumerFacts) => RefusalReason | null,
): RefusalReason | null {
  const reason = consumerRefusal(model, at, facts, context);
  if (reason !== null) return reason;
  if (!allServersSupport(model, feature)) return 'versionTooOld';
  return facts === null ? 'consumerUnread' : judge(facts);
}

function pauseRefusal(until: ServerMs | null, { paused, pauseUntil, reportedAt }: ConsumerFacts): RefusalReason | null {
  if (until === null) return paused ? null : 'unchanged';
  if (reportedAt !== null && until <= reportedAt) return 'untilPassed';
  return until === pauseUntil ? 'unchanged' : null;
}

function resetRefusal(
  { sequence }: Reset,
  facts: ConsumerFacts,
  preflight: PreflightResult | undefined,
): RefusalReason | null {
  // A reset to the ack floor redelivers only unacknowledged messages.
  if (sequence === null) return facts.ackPending === 0 ? 'unchanged' : null;
  if (sequence < 1) return 'resetStartMissing';
  const least = minResetSequence(facts, preflight);
  if (least === null || compare(sequence, least) < 0) return 'resetNotAllowed';
  const isThere = facts.delivered.consumerSeq === 0 && facts.ackFloor.streamSeq === subtract(sequence, 1);
  return isThere ? 'unchanged' : null;
}

/**
 * The lowest sequence that a consumer may be reset to; `null` if there is none.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/consumer.go#L2973-L2996
 */
function minResetSequence(
  { deliverPolicy, startSequence }: ConsumerFacts,
  preflight: PreflightResult | undefined,
): Count | null {
  if (deliverPolicy === 'all') return 1;
  if (deliverPolicy === 'by_start_sequence') return startSequence;
  return deliverPolicy === 'by_start_time' && preflight?.kind === 'consumer' ? (preflight.first ?? null) : null;
}

function targetOf({ sequence }: Reset, { ackFloor }: ConsumerFacts) {
  return sequence ?? add(ackFloor.streamSeq, 1);
}

/**
 * Occasionally (3 of 500 on 2.15.1) in-flight deliveries overwrite the counters that a reset cleared, until a client
 * fetches more. There are then no outstanding acks although nothing was acknowledged, which no client can cause.
 */
function isOverwritten(now: ConsumerFacts, before: ConsumerProgress): boolean {
  const isFloorBelow = compare(now.ackFloor.consumerSeq, now.delivered.consumerSeq) < 0;
  return compare(before.ackPending, 0) > 0 && compare(now.ackPending, 0) === 0 && isFloorBelow;
}

function progressOf({ delivered, ackFloor, ackPending }: ConsumerFacts) {
  return { delivered, ackFloor, ackPending };
}

function groupIn(facts: ConsumerFacts | null, name: string): PriorityGroup | null {
  return facts?.priorityGroups.find((one) => one.name === name) ?? null;
}
