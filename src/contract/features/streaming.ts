import * as v from 'valibot';
import type { MoveChoices, MovePlan, MoveRefusal, MoveRequest, MoveRun } from '#domain/streaming/move/move.ts';
import type { FoundSystem, StreamingSignIn, StreamingSystem } from '#domain/streaming/system/system.ts';
import type { Result } from '#lib/result.ts';
import { ofCluster } from '#contract/access.ts';
import { account, byKind, domain, list, shape, text, upTo } from '#contract/arguments/fields.ts';
import { failed } from '#contract/audit-rule.ts';
import { operation, ownSession, topic, typed } from '#contract/declare.ts';

const moveChoices = shape<MoveChoices>({
  system: text,
  account,
  domain,
  replicas: upTo(5),
  prefix: text,
  skipped: list(text, 100_000),
});
const moveSteps = { copy: 'streamingCopy', pause: 'streamingPause', switch: 'streamingSwitch' } as const;

export const streamingContract = {
  /** The systems that are found in this cluster, and the names of those that are connected. */
  findStreaming: operation({
    access: ofCluster('viewer'),
    args: v.null(),
    value: typed<{ readonly found: readonly FoundSystem[]; readonly connected: readonly string[] }>(),
    audit: 'readsOnly',
  }),
  /** The latest picture of the system with this name, which is polled for as long as this is repeated. */
  streamingSystem: operation({
    access: ofCluster('viewer'),
    args: text,
    value: typed<StreamingSystem | null>(),
    audit: 'readsOnly',
    isShared: true,
  }),
  /** Replaces the system of the same name. It is kept in memory until the session ends. */
  connectStreaming: ownSession<StreamingSignIn, null>(),
  disconnectStreaming: ownSession<string, null>(),
  planMove: operation({
    access: ofCluster('operator'),
    args: moveChoices,
    value: typed<Result<MovePlan, MoveRefusal>>(),
    audit: 'readsOnly',
  }),
  /** `null`: success. */
  controlMove: operation({
    access: ofCluster('operator'),
    args: byKind<MoveRequest>({ copy: { choices: moveChoices }, pause: {}, switch: {} }),
    value: typed<MoveRefusal | null>(),
    audit: {
      entry: (request) => ({
        kind: moveSteps[request.kind],
        ...(request.kind === 'copy' && { name: request.choices.system }),
      }),
      end: (refusal) => (refusal === null ? {} : { outcome: failed(refusal.kind) }),
    },
  }),
  /** At most one row: the current or most recent move. */
  'watch:move': topic<MoveRun>(ofCluster('viewer')),
};
