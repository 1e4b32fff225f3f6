import { useState } from 'react';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import type { ConnectProblem, OpError } from '#domain/session/access/errors.ts';
import { confirmInterrupt } from '#state/actions/work-in-progress.ts';
import { signedInUrls } from '#state/coloured-label.ts';
import { useEngine } from '#state/engine/engine-context.tsx';

type Attempt =
  | { readonly kind: 'idle' }
  | { readonly kind: 'connecting' }
  | { readonly kind: 'failed'; readonly problem: ConnectProblem }
  | { readonly kind: 'connected' };

export interface Connect {
  readonly attempt: Attempt;
  readonly connect: (request: ConnectRequest) => Promise<Attempt>;
  readonly disconnect: () => Promise<void>;
}

/**
 * Signs in and out, first asking for confirmation if that would interrupt work. The credentials are not retained here.
 */
export function useConnect(): Connect {
  const engine = useEngine();
  const [attempt, setAttempt] = useState<Attempt>({ kind: 'idle' });
  return {
    attempt,
    connect: async (request) => {
      if (!(await confirmInterrupt())) return attempt;
      setAttempt({ kind: 'connecting' });
      signedInUrls.setState([], true);
      const answer = await engine.request('connect', request);
      if (answer.ok) signedInUrls.setState(request.urls, true);
      const outcome: Attempt = answer.ok
        ? { kind: 'connected' }
        : { kind: 'failed', problem: problemOf(answer.error, request.urls[0] ?? null) };
      setAttempt(outcome);
      return outcome;
    },
    disconnect: async () => {
      if (!(await confirmInterrupt())) return;
      await engine.request('disconnect', null);
      signedInUrls.setState([], true);
      setAttempt({ kind: 'idle' });
    },
  };
}

export function problemOf(error: OpError, url: string | null): ConnectProblem {
  switch (error.code) {
    case 'connect':
      return error.problem;
    case 'engineLost':
      return { code: 'engineLost', url, detail: null };
    case 'refused':
      return { code: 'unknown', url, detail: error.reason };
    case 'bug':
      return { code: 'unknown', url, detail: error.detail };
    case 'aborted':
    case 'wrongAccount':
    case 'notAvailable':
    case 'forbidden':
    case 'malformed':
    case 'tooMany':
      return { code: 'unknown', url, detail: null };
  }
}
