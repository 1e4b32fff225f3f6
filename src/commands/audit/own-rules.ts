/** The entries for changes to Conclave's own state. */
import type { OperationKind } from '../../domain/actions/audit/operation';
import type { EditRefusal, ListEdit } from '../../domain/actions/expected/edit';
import { consumerKey, type AccountId } from '../../domain/base/ids';
import { maxReasonLength, type TriageRequest } from '../../domain/cluster/diagnosis/incident';
import type { AccountSignIn } from '../../domain/session/access/identity';
import { failed, type EntryRule } from './rule';

const decisions = { acknowledged: 'incidentAcknowledge', muted: 'incidentMute', accepted: 'incidentAccept' } as const;

export const triage: EntryRule<TriageRequest, null> = {
  entry: (request) => {
    if ('server' in request) {
      const { server: name, mute } = request;
      return mute === null ? { kind: 'serverUnmute', name } : { kind: 'serverMute', name, until: mute.until };
    }
    if ('cluster' in request) return { kind: request.cluster === 'rebuilt' ? 'clusterRebuilt' : 'clusterAnother' };
    // An id may contain the key of a stream, whose parts are lines.
    const name = request.incident.replace(':\n', ':').replaceAll('\n', '/');
    if ('close' in request)
      return { kind: 'incidentClose', name, reason: request.close.reason.slice(0, maxReasonLength) };
    const { decision } = request;
    if (decision === null) return { kind: 'triageWithdraw', name };
    return { kind: decisions[decision.kind], name, ...('until' in decision && { until: decision.until }) };
  },
};

const edits = { save: 'expectedSave', keep: 'expectedKeep', drop: 'expectedDrop' } as const;

export const editExpected: EntryRule<ListEdit, EditRefusal | null> = {
  entry: (edit) => {
    const kind = edits[edit.kind];
    if (!('stream' in edit)) return { kind };
    const { stream, consumer } = edit;
    return consumer === null ? { kind, stream } : { kind, consumer: consumerKey(stream, consumer) };
  },
  end: (refusal) => (refusal === null ? {} : { outcome: failed(refusal.reason) }),
};

/** In the service everybody uses an account's connection. Without it, the connection is the page's own. */
export const connectAccount: EntryRule<AccountSignIn, unknown> = {
  entry: ({ account }, { service }) => service && { kind: 'accountSignIn', ...(account !== null && { name: account }) },
};

export const disconnectAccount: EntryRule<AccountId, null> = {
  entry: (account, { service }) => service && { kind: 'accountSignOut', name: account },
};

export interface AuditedWallChange {
  readonly kind: Extract<OperationKind, `wall${string}`>;
  readonly wall: { readonly id: string; readonly name: string };
}

/** With the id, because a wall's name can change and need not be unique. */
export const manageWalls: EntryRule<AuditedWallChange, null> = {
  entry: ({ kind, wall }) => ({ kind, name: `${wall.name} (${wall.id})` }),
};

export const testWebhook: EntryRule<null, null> = { entry: () => ({ kind: 'webhookTest' }) };
