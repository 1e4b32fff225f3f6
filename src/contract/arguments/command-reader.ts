import * as v from 'valibot';
import {
  rescueChecks,
  type AcceptedLoss,
  type Command,
  type ConfirmedPlan,
  type LeaderPlacement,
  type PeerTarget,
  type PlanBasis,
} from '#domain/actions/commands/command.ts';
import type { StreamTotals } from '#domain/actions/commands/stream-totals.ts';
import { clusterName, peerId } from '#domain/base/ids.ts';
import type { Removal } from '#domain/base/removal.ts';
import type { StreamIdentity } from '#domain/cluster/model/identity.ts';
import { mayConfirmEmergency, mayRemove, mayRun } from '#contract/command-rights.ts';
import { mayBackUp } from '#contract/job-rights.ts';
import { limitsOf, maxConfigLength } from '#contract/limits.ts';
import {
  account,
  byKind,
  consumer,
  count,
  domain,
  finite,
  named,
  server,
  serverTime,
  shape,
  stream,
  text,
  whole,
} from './fields.ts';
import { limited } from './reading.ts';

const config = limited(v.string(), (rights, { length }) => length <= limitsOf(rights).configLength, 'malformed');
const present = v.exactOptional(config);
const preferred = v.nullable(server);
const names = v.pipe(
  v.array(text),
  v.check((all) => all.join().length <= maxConfigLength),
);

/** A command is stored in the audit log and shown to everyone, so it must be exactly what its type says. */
const anyCommand = byKind<Command>({
  metaStepDown: {
    domain,
    preferred,
    within: v.exactOptional(byKind<LeaderPlacement>({ cluster: { name: named(clusterName) }, tag: { tag: text } })),
  },
  streamStepDown: { stream, preferred },
  consumerStepDown: { consumer, preferred },
  streamPeerRemove: { stream, server },
  streamMove: { stream, from: server, tag: v.exactOptional(text) },
  streamCancelMove: { stream },
  streamDelete: { stream },
  streamScale: { stream, replicas: whole },
  clientNudge: { server, cid: whole },
  clientClose: { server, cid: whole },
  serverReload: { server },
  metaRescue: { domain, checks: v.pipe(v.array(v.picklist(rescueChecks)), v.maxLength(rescueChecks.length)) },
  serverRemove: {
    domain,
    target: byKind<PeerTarget>({ server: { name: server }, peer: { id: named(peerId) } }),
    givenUp: shape<AcceptedLoss>({ streams: whole, accounts: names }),
  },
  serverEvacuate: { domain, server },
  streamCreate: { account, domain, config },
  streamRestore: {
    account,
    domain,
    config,
    original: text,
    state: config,
    holding: shape<StreamTotals>({ messages: count, bytes: count, firstSeq: count, lastSeq: count, consumers: finite }),
    begun: v.exactOptional(v.nullable(serverTime)),
    newest: v.exactOptional(v.nullable(serverTime)),
  },
  streamUpdate: { stream, config, present },
  streamPurge: { stream, filter: v.nullable(text), upToSequence: v.nullable(count), keep: v.nullable(count) },
  messageDelete: { stream, sequence: count, erase: v.boolean() },
  consumerCreate: { stream, config },
  consumerUpdate: { consumer, config, present },
  consumerDelete: { consumer },
  consumerPause: { consumer, until: v.nullable(serverTime) },
  consumerReset: { consumer, sequence: v.nullable(count) },
  consumerUnpin: { consumer, group: text },
});

export const command = limited(anyCommand, (rights, { kind }) => mayRun(rights, kind));

export const planBasis = shape<PlanBasis>({
  leader: v.nullable(server),
  members: v.array(server),
  asked: v.exactOptional(v.string()),
  atRisk: v.exactOptional(v.string()),
});

export const isRising = v.exactOptional(v.literal(true));

/** The engine sends no change that removes more messages than its confirmed plan has here. */
export const confirmedRemoval = v.optional(
  limited(
    shape<Omit<Removal, 'upstreams'>>({
      atLeast: count,
      atMost: v.nullable(count),
      likely: v.exactOptional(count),
      isRising,
    }),
    mayRemove,
  ),
);

const messageTime = v.nullable(serverTime);
export const seenStream = v.optional(
  shape<StreamIdentity>({
    created: v.exactOptional(messageTime),
    messages: count,
    firstSeq: count,
    lastSeq: count,
    firstTime: messageTime,
    lastTime: messageTime,
  }),
);

export const confirmedPlan = shape<ConfirmedPlan>({
  command,
  basis: planBasis,
  removes: confirmedRemoval,
  seen: seenStream,
  backsUp: v.exactOptional(limited(v.literal(true), mayBackUp)),
  emergency: v.exactOptional(limited(v.literal(true), mayConfirmEmergency)),
});
