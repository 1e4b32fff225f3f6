import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, expectTypeOf, it } from 'vitest';
import type { JobEnd } from '#domain/account/client-queries.ts';
import type { Actor, AuditEnd, AuditEntry } from '#domain/actions/audit/entry.ts';
import type { SequenceStepState } from '#domain/actions/steps/run-steps.ts';
import type { ChecklistStepState as CheckState, RestartState } from '#domain/actions/maintenance/checklist.ts';
import type {
  AcceptedLoss,
  Command,
  LeaderPlacement,
  NotVerifiedReason,
  Outcome,
  PeerTarget,
  PlanBasis,
  RescueCheck,
  VerifiedResult,
} from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { EvacuationPhase, EvacuationRunState, Remains } from '#domain/actions/evacuation/evacuation.ts';
import type { RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import type { CopyState } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { CellState } from '#domain/cluster/placement/cell.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import type { Shapes } from '#domain/config/schema/field.ts';
import { keyValueFields, objectFields } from '#domain/config/stream/buckets.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import type { KeptDraft } from '#state/stored/saved-drafts.ts';
import type { Tone } from '#ui/tone.ts';
import released from './first-release/names.json';

/**
 * For a tagged union, its kinds and their fields, such as `streamMove.from`. Otherwise the fields or the string values.
 */
type Names<T> = T extends string
  ? T
  : T extends { readonly kind: infer Kind extends string }
    ? Kind | `${Kind}.${Exclude<keyof T & string, 'kind'>}`
    : keyof T & string;

interface Today {
  Actor: Names<Actor>;
  AuditEnd: Names<AuditEnd>;
  AuditEntry: Names<AuditEntry>;
  Basis: Names<PlanBasis>;
  CellState: Names<CellState>;
  CheckState: Names<CheckState>;
  Command: Names<Command>;
  EvacuationPhase: EvacuationPhase['kind'];
  EvacuationState: EvacuationRunState['kind'];
  /** `safe` was only shown, never stored. The stop decision now says it. */
  EvacuationVerdict: Remains['kind'] | 'safe';
  FeedState: Names<CopyState>;
  GivenUp: Names<AcceptedLoss>;
  JobEnd: JobEnd['kind'];
  KeptDraft: Names<KeptDraft>;
  NotVerifiedReason: Names<NotVerifiedReason>;
  Outcome: Names<Outcome>;
  PeerTarget: Names<PeerTarget>;
  Published: NonNullable<AuditEntry['published']>;
  RefusalReason: Names<RefusalReason>;
  RememberedStream: Names<RememberedStream>;
  RescueCheck: Names<RescueCheck>;
  RestartState: Names<RestartState>;
  StepState: SequenceStepState['kind'];
  StreamState: Names<StreamState>;
  Tone: Names<Tone>;
  VerifiedResult: Names<VerifiedResult>;
  Within: Names<LeaderPlacement>;
}

type Types = typeof released.types;
type Gone = { [Type in keyof Types]: `${Type} ${Exclude<keyof Types[Type] & string, Today[Type]>}` }[keyof Types];

function pathsOf(fields: Shapes, prefix = ''): readonly string[] {
  return Object.entries(fields).flatMap(([key, shape]) => [
    `${prefix}${key}`,
    ...('fields' in shape ? pathsOf(shape.fields, `${prefix}${key}.`) : []),
    ...(shape.kind === 'choice' ? Object.keys(shape.options).map((option) => `${prefix}${key}=${option}`) : []),
  ]);
}

describe('every name from the first release still exists', () => {
  it('in stored, sent and reported data (the type check fails here and shows the missing name)', () => {
    expectTypeOf<never>().toEqualTypeOf<Gone>();
  });

  it.each([
    ['stream', streamFields],
    ['consumer', consumerFields],
    ['keyValue', keyValueFields],
    ['objects', objectFields],
  ] as const)('in drafts: %s', (kind, fields) => {
    expect(pathsOf(fields)).toEqual(expect.arrayContaining(released.drafts[kind]));
  });

  const source = join(import.meta.dirname, '..');
  const written = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && !/^(testing|app.i18n)/.test(file))
    .map((file) => readFileSync(join(source, file), 'utf8').replaceAll(/\$\{[^}]*\}/g, '${}'))
    .join('\n');
  const words = new Set(written.match(/(['"`])[\w${}-]+\1/g)?.map((word) => word.slice(1, -1)));

  it.each(['data-testid', 'data-state'] as const)('in the DOM: %s', (attribute) => {
    expect(released[attribute].filter((name) => !words.has(name))).toEqual([]);
  });
});
