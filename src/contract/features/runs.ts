import * as v from 'valibot';
import { maxBulkStreams, type BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { EvacuationRefusal, EvacuationRequest, EvacuationRun } from '#domain/actions/evacuation/evacuation.ts';
import type { StopDecision } from '#domain/actions/maintenance/stop-decision.ts';
import type { StopGrant } from '#domain/actions/maintenance/stop-grant.ts';
import type { SequenceStep } from '#domain/actions/steps/run-steps.ts';
import type { Run, RunStep, RunTask } from '#domain/runs/run.ts';
import type { StreamVerification } from '#domain/runs/verification.ts';
import type { Need } from '#domain/session/access/grants.ts';
import type { Result } from '#lib/result.ts';
import { allows, ofAccount, ofCluster } from '#contract/access.ts';
import { command, confirmedRemoval, planBasis, seenStream } from '#contract/arguments/command-reader.ts';
import {
  byKind,
  domain,
  list,
  localTime,
  server,
  shape,
  stream,
  text,
  upTo,
  whole,
} from '#contract/arguments/fields.ts';
import { limited } from '#contract/arguments/reading.ts';
import { failed } from '#contract/audit-rule.ts';
import { actionAccess, mayRun, runs } from '#contract/command-rights.ts';
import { operation, topic, typed } from '#contract/declare.ts';
import { mayStart, transferAccess } from '#contract/job-rights.ts';
import { maxConfigLength } from '#contract/limits.ts';
import { maySendAgain } from './failures.ts';
import { handingOver } from './handovers.ts';

const ofOperators = ofCluster('operator');
/** It creates consumers, and shows no message. */
const verifying = ofAccount('operator', 'stream-create');

/** Whoever may start a kind of run may pause and cancel one. A tenant only those of tenants of its account. */
export const controlNeeds: Readonly<Record<RunTask['kind'], Need>> = {
  streamStepDown: runs('streamStepDown'),
  streamScale: runs('streamScale'),
  streamPeerRemove: runs('streamPeerRemove'),
  streamMove: runs('streamMove'),
  spread: runs('streamMove'),
  peerChange: runs('streamScale'),
  streamPurge: runs('streamPurge'),
  streamDelete: runs('streamDelete'),
  leaders: (rights) => allows(ofCluster('operator', 'stepdown'), rights),
  evacuation: (rights) => allows(ofOperators, rights),
  maintenance: (rights) => allows(ofOperators, rights),
  streamingMove: (rights) => allows(ofOperators, rights),
  verification: (rights) => allows(verifying, rights),
  resend: maySendAgain,
  convert: (rights) => allows(handingOver, rights),
  failOver: (rights) => allows(handingOver, rights),
  comeBack: (rights) => allows(handingOver, rights),
  publishMany: (rights) => mayStart(rights, 'publishMany'),
  upload: (rights) => mayStart(rights, 'upload'),
  download: (rights) => mayStart(rights, 'download'),
  backup: (rights) => mayStart(rights, 'backup'),
  restore: (rights) => mayStart(rights, 'restore'),
};

const runId = v.pipe(v.string(), v.maxLength(64));
const anyKind = v.custom<RunTask['kind']>((kind) => typeof kind === 'string' && Object.hasOwn(controlNeeds, kind));
const stepDown = v.pipe(
  command,
  v.check(({ kind }) => kind.endsWith('StepDown')),
);
const bulkAction = byKind<BulkAction>({
  streamStepDown: {},
  streamScale: { replicas: whole },
  streamPeerRemove: { server },
  streamMove: { server },
  streamPurge: {},
  streamDelete: {},
});

/** The run's id. `taken`: someone else has started or resumed the same. */
export type RunStart = Result<string, 'taken' | 'tooMany'>;

/** `taken`: the grant is someone else's. */
export type GrantChange = 'done' | 'taken' | 'notStored';

const endOfGrantChange = (change: GrantChange) => (change === 'done' ? {} : { outcome: failed(change) });

export const runsContract = {
  /** Those that are unfinished or have ended lately, or the one in the filter. */
  'watch:runs': topic<Run>(ofAccount('viewer', 'read')),
  /** Of the run in the filter, in order. */
  'watch:runSteps': topic<RunStep>(ofAccount('viewer', 'read')),
  /** `resumes`: the run whose remaining streams these are. */
  startBulk: operation({
    access: actionAccess,
    args: v.object({
      action: limited(bulkAction, (rights, { kind }) => mayRun(rights, kind)),
      streams: list(
        v.object({ stream, basis: planBasis, removes: confirmedRemoval, seen: seenStream }),
        maxBulkStreams,
      ),
      resumes: v.nullable(runId),
    }),
    value: typed<RunStart>(),
    audit: 'actions',
    tenant: { rate: 'runs' },
  }),
  moveLeaders: operation({
    access: ofCluster('operator', 'stepdown'),
    args: v.object({
      server: v.nullable(server),
      steps: list(shape<SequenceStep>({ command: stepDown, from: server })),
    }),
    value: typed<RunStart>(),
    audit: 'actions',
  }),
  spreadReplicas: operation({
    access: ofOperators,
    args: v.object({ moves: list(v.object({ stream, from: server }), maxBulkStreams) }),
    value: typed<RunStart>(),
    audit: 'actions',
  }),
  /** Of the streams for which one was tried, or of the one in the filter. */
  'watch:verifications': topic<StreamVerification>(ofAccount('viewer', 'read')),
  verifyReplicas: operation({
    access: verifying,
    args: v.object({
      streams: list(stream, maxBulkStreams),
      movesLeaders: limited(v.boolean(), (rights, moves) => !moves || mayRun(rights, 'streamStepDown')),
      resumes: v.nullable(runId),
    }),
    value: typed<RunStart>(),
    tenant: { rate: 'runs' },
    audit: {
      entry: ({ streams: [only, other] }) => ({ kind: 'replicasVerify', ...(only && !other && { stream: only }) }),
      end: (started) => (started.ok ? {} : { outcome: failed(started.error) }),
    },
  }),
  /** `false`: there is no such run, or it does not allow this now. */
  controlRun: operation({
    access: ofAccount('operator', ...actionAccess.scopes, ...transferAccess.scopes),
    args: v.object({
      id: runId,
      kind: limited(anyKind, (rights, kind) => controlNeeds[kind](rights)),
      control: v.picklist(['pause', 'cancel']),
    }),
    value: typed<boolean>(),
    tenant: { rate: 'runs' },
    audit: {
      entry: ({ kind, control }) => ({ kind: control === 'pause' ? 'runPause' : 'runCancel', name: kind }),
      end: (isDone) => (isDone ? {} : { outcome: failed('notNow') }),
    },
  }),
  /** Tells colleagues where a maintenance stands. `id`: the response to this page's last note. */
  noteMaintenance: operation({
    access: ofOperators,
    args: v.object({
      id: v.nullable(runId),
      server: v.nullable(server),
      search: v.pipe(
        v.record(text, v.string()),
        v.check((all) => JSON.stringify(all).length <= maxConfigLength),
      ),
      progress: v.object({ done: upTo(10_000), of: upTo(10_000) }),
    }),
    value: typed<string | null>(),
    audit: 'actions',
  }),
  /** At most one row. */
  'watch:stopGrant': topic<StopGrant>(ofCluster('viewer', 'read')),
  /** Whether the server in the filter is safe to stop. No row if there is no such server. */
  'watch:stopDecision': topic<StopDecision>(ofCluster('viewer', 'read')),
  /** It only keeps others from stopping a server. Whether the stop is safe is for the holder to check. */
  takeStopGrant: operation({
    access: ofOperators,
    args: v.object({ server, holder: runId, until: localTime }),
    value: typed<GrantChange>(),
    audit: { entry: ({ server: name, until }) => ({ kind: 'maintenanceBegin', name, until }), end: endOfGrantChange },
  }),
  /** Cancelling also ends the server's mute. */
  returnStopGrant: operation({
    access: ofOperators,
    args: v.object({ server, holder: runId, isCancelled: v.boolean() }),
    value: typed<GrantChange>(),
    audit: {
      entry: ({ server: name, isCancelled }) => ({ kind: isCancelled ? 'maintenanceCancel' : 'maintenanceEnd', name }),
      end: endOfGrantChange,
    },
  }),
  /** At most one row: this engine's current or most recent evacuation. */
  'watch:evacuation': topic<EvacuationRun>(ofCluster('viewer', 'read')),
  /** `null`: success. */
  evacuate: operation({
    access: ofOperators,
    args: byKind<EvacuationRequest>({
      start: { server, domain, pace: v.picklist(['paced', 'allAtOnce']) },
      pause: {},
      cancel: { server, domain },
    }),
    value: typed<EvacuationRefusal | null>(),
    audit: 'actions',
  }),
};
