import { useState } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import type { SubjectRequestArgs } from '#domain/live-subjects/request.ts';
import { emptyDraft, type PublishDraft } from '#domain/publishing/publish-draft.ts';
import { useRunAccountQuery, type AccountQueryResult } from '#state/account/use-account-query.ts';
import { currentTime } from '#ui/use-now.ts';

const maxRequestsShown = 10;

export interface RequestDraft extends Pick<PublishDraft, 'body' | 'type' | 'file' | 'headers'> {
  readonly wait: DurationMs;
}

export interface SentRequest extends Pick<SubjectRequestArgs, 'account' | 'subject'> {
  readonly number: number;
  readonly at: number;
  readonly result: AccountQueryResult<'request'>;
}

export interface Requests {
  readonly draft: RequestDraft;
  readonly change: (part: Partial<RequestDraft>) => void;
  /** Newest first. */
  readonly sent: readonly SentRequest[];
  readonly isWaiting: boolean;
  readonly send: (args: SubjectRequestArgs) => Promise<void>;
}

/** The request that is being written, and the latest that were sent. */
export function useRequests(): Requests {
  const ask = useRunAccountQuery();
  const [draft, setDraft] = useState<RequestDraft>({ ...emptyDraft, wait: 5000 });
  const [sent, setSent] = useState<readonly SentRequest[]>([]);
  const [isWaiting, setWaiting] = useState(false);
  const send = async (args: SubjectRequestArgs) => {
    const at = currentTime();
    setWaiting(true);
    const result = await ask('request', args);
    setWaiting(false);
    const request = { account: args.account, subject: args.subject, at, result };
    setSent((before) => [{ ...request, number: (before[0]?.number ?? 0) + 1 }, ...before].slice(0, maxRequestsShown));
  };
  return { draft, change: (part) => setDraft((before) => ({ ...before, ...part })), sent, isWaiting, send };
}
