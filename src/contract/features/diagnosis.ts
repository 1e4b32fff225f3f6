import * as v from 'valibot';
import {
  maxReasonLength,
  type CloseLossRequest,
  type Incident,
  type IncidentTriageRequest,
  type IntendRequest,
  type PlannedStopRequest,
  type RecognitionRequest,
  type TriageDecision,
  type WithdrawIntentRequest,
} from '#domain/cluster/diagnosis/incident.ts';
import type { FindingIntent } from '#domain/cluster/diagnosis/intent.ts';
import type { Readiness } from '#domain/cluster/diagnosis/report/readiness.ts';
import type { Loss } from '#domain/cluster/losses/loss.ts';
import { ofAccount, ofCluster } from '#contract/access.ts';
import { byKind, list, localTime, server, shape, text, whole } from '#contract/arguments/fields.ts';
import { operation, topic, typed } from '#contract/declare.ts';

const setAside = { reason: text, until: localTime };
const decisions = { acknowledged: 'incidentAcknowledge', muted: 'incidentMute', accepted: 'incidentAccept' } as const;

export const diagnosisContract = {
  /** What is wrong now or was just resolved, one row for each cause. Includes advice. */
  'watch:incidents': topic<Incident>(ofAccount('wall', 'read')),
  /** One row: the items of the report. */
  'watch:readiness': topic<Readiness>(ofAccount('viewer', 'read')),
  'watch:losses': topic<Loss>(ofAccount('viewer', 'read')),
  'watch:intents': topic<FindingIntent>(ofCluster('viewer')),
  /** Acknowledges, mutes or accepts an incident, or marks a finding as intended. */
  triage: operation({
    access: ofCluster('operator'),
    args: v.union([
      shape<IncidentTriageRequest>({
        incident: text,
        decision: v.nullable(byKind<TriageDecision>({ acknowledged: {}, muted: setAside, accepted: setAside })),
      }),
      shape<PlannedStopRequest>({ server, mute: v.nullable(v.object({ ...setAside, assets: list(text) })) }),
      shape<CloseLossRequest>({ incident: text, close: v.object({ reason: text, seenAt: localTime }) }),
      shape<RecognitionRequest>({ cluster: v.picklist(['rebuilt', 'another']) }),
      shape<IntendRequest>({ intend: text, code: text, count: whole }),
      shape<WithdrawIntentRequest>({ withdraw: text }),
    ]),
    value: typed<null>(),
    audit: {
      entry: (request) => {
        if ('server' in request) {
          const { server: name, mute } = request;
          return mute === null ? { kind: 'serverUnmute', name } : { kind: 'serverMute', name, until: mute.until };
        }
        if ('cluster' in request) return { kind: request.cluster === 'rebuilt' ? 'clusterRebuilt' : 'clusterAnother' };
        if ('intend' in request) return { kind: 'findingIntend', name: inOneLine(request.intend) };
        if ('withdraw' in request) return { kind: 'triageWithdraw', name: inOneLine(request.withdraw) };
        const name = inOneLine(request.incident);
        if ('close' in request)
          return { kind: 'incidentClose', name, reason: request.close.reason.slice(0, maxReasonLength) };
        const { decision } = request;
        if (decision === null) return { kind: 'triageWithdraw', name };
        return { kind: decisions[decision.kind], name, ...('until' in decision && { until: decision.until }) };
      },
    },
  }),
};

/** An id may contain the key of a stream, whose parts are lines. */
function inOneLine(id: string): string {
  return id.replace(':\n', ':').replaceAll('\n', '/');
}
