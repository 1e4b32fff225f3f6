import * as v from 'valibot';
import {
  comeBackStages,
  handoverControls,
  retentions,
  storages,
  type DestinationAccount,
  type Handover,
  type HandoverChoices,
  type HandoverError,
  type StreamInCluster,
} from '#domain/handovers/handover.ts';
import type { HandoverPlan, StartRefusal } from '#domain/handovers/plan.ts';
import type { Result } from '#lib/result.ts';
import { ofCluster } from '#contract/access.ts';
import { byKind, list, shape, stream, text, upTo } from '#contract/arguments/fields.ts';
import { failed } from '#contract/audit-rule.ts';
import { operation, topic, typed } from '#contract/declare.ts';

/** A handover creates and deletes streams, and may reach into other accounts and clusters. */
export const handingOver = ofCluster('operator');

const choices = byKind<HandoverChoices>({
  convert: {
    stream,
    to: shape<StreamInCluster>({ cluster: v.nullable(text), stream }),
    storage: v.picklist(storages),
    retention: v.picklist(retentions),
    replicas: v.pipe(upTo(5), v.minValue(1)),
  },
  failOver: { stream, subjects: list(text, 1000) },
  comeBack: { stream, until: v.picklist(comeBackStages) },
});

const controlEntries = { resume: 'handoverResume', takeBack: 'handoverTakeBack', abandon: 'handoverAbandon' } as const;

/** Only the service does these. */
export const handoversContract = {
  /** Those that are unfinished or have ended lately. */
  'watch:handovers': topic<Handover>(ofCluster('viewer')),
  /** In this cluster, and in the service's others in which the person may do the same. */
  handoverDestinations: operation({
    access: handingOver,
    args: v.null(),
    value: typed<readonly DestinationAccount[]>(),
    audit: 'readsOnly',
  }),
  planHandover: operation({
    access: handingOver,
    args: choices,
    value: typed<Result<HandoverPlan, HandoverError>>(),
    audit: 'readsOnly',
  }),
  /** Reads both streams, and responds with the number of messages that only the previous copy holds. */
  comparePreviousCopy: operation({
    access: handingOver,
    args: v.object({ stream }),
    value: typed<Result<number, HandoverError>>(),
    audit: 'readsOnly',
  }),
  /** Responds with the handover's id. Its audit entry ends when it does. `removes`: the confirmed plan removes messages. */
  startHandover: operation({
    access: handingOver,
    args: v.object({ choices, basis: text, removes: v.boolean() }),
    value: typed<Result<string, StartRefusal>>(),
    audit: 'actions',
  }),
  /** `false`: there is no such handover of that stream, or it does not allow this now. */
  controlHandover: operation({
    access: handingOver,
    args: v.object({ id: text, stream, control: v.picklist(handoverControls) }),
    value: typed<boolean>(),
    audit: {
      entry: ({ control, stream: about }) => ({ kind: controlEntries[control], stream: about }),
      end: (isDone) => (isDone ? {} : { outcome: failed('notNow') }),
    },
  }),
};
