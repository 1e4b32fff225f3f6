import * as v from 'valibot';
import {
  maxReplyWait,
  serviceErrorOf,
  type RequestEnding,
  type SubjectRequestArgs,
} from '#domain/live-subjects/request.ts';
import type { TraceArgs, TraceOutcome } from '#domain/live-subjects/trace.ts';
import { ofAccount } from '#contract/access.ts';
import { account, shape, text, upTo } from '#contract/arguments/fields.ts';
import { failed, unconfirmed } from '#contract/audit-rule.ts';
import { operation, typed } from '#contract/declare.ts';
import { publishedHeaders } from './publishing.ts';

const sending = ofAccount('operator', 'request');

/** Watching a subject is a job. */
export const liveSubjectsContract = {
  'query:request': operation({
    access: sending,
    args: shape<SubjectRequestArgs>({
      account,
      subject: text,
      headers: publishedHeaders,
      body: v.instance(Uint8Array),
      wait: upTo(maxReplyWait),
    }),
    value: typed<RequestEnding>(),
    audit: {
      entry: (asked) => ({ kind: 'request', account: asked.account, item: asked.subject }),
      end: (ending) => {
        if (ending.kind === 'reply') return serviceErrorOf(ending.headers) ? { outcome: failed('serviceError') } : {};
        return { outcome: ending.kind === 'timeout' ? unconfirmed : failed(ending.kind) };
      },
    },
    tenant: { rate: 'changes' },
  }),
  'query:trace': operation({
    access: sending,
    args: shape<TraceArgs>({ account, subject: text }),
    value: typed<TraceOutcome>(),
    audit: {
      entry: (asked) => ({ kind: 'trace', account: asked.account, item: asked.subject }),
      end: ({ kind }) => (kind === 'refused' ? { outcome: failed('serverInDoubt') } : {}),
    },
    tenant: { rate: 'changes' },
  }),
};
