import { useQuery } from '@tanstack/react-query';
import type { DurationMs } from '#domain/base/time.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { StreamingSignIn, StreamingSystem } from '#domain/streaming/system/system.ts';
import { confirmInterrupt } from '#state/actions/work-in-progress.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { asPoll, queries } from '#state/engine/queries.ts';
import { problemOf } from '#state/sign-in/use-connect.ts';
import { findStreaming } from '#state/stored/streaming-systems.ts';

const every: DurationMs = 500;
const listEvery: DurationMs = 60_000;
const retryEvery: DurationMs = 2000;

/** Keeps `useStreamingSystems` current while the page is shown. Returns whether the latest attempt failed. */
export function useStreamingSearch(): boolean {
  const engine = useEngine();
  const { data } = useQuery(
    {
      queryKey: ['findStreaming'],
      queryFn: ({ signal }) => findStreaming(engine, signal),
      refetchInterval: ({ state }) => (state.data === false ? retryEvery : listEvery),
    },
    queries,
  );
  return data === false;
}

/** The latest picture of a system, polled while shown. It stays when the engine does not respond, and so grows old. */
export function useStreamingSystem(name: string): StreamingSystem | null {
  const engine = useEngine();
  const queryKey = ['streamingSystem', name];
  const { data } = useQuery<StreamingSystem | null>(
    {
      queryKey,
      queryFn: async ({ signal }) => {
        const answer = await engine.request('streamingSystem', name, signal, asPoll(queryKey, every));
        if (!answer.ok) return queries.getQueryData<StreamingSystem | null>(queryKey) ?? null;
        // The engine has been restarted without it.
        if (answer.value === null) await findStreaming(engine, signal);
        return answer.value;
      },
      refetchInterval: every,
    },
    queries,
  );
  return data ?? null;
}

/** Asks first if the system is being moved. Replacing or closing its connection would interrupt that. */
export function confirmLeaving(system: string): Promise<boolean> {
  return confirmInterrupt(({ kind, name }) => kind === 'streamingMove' && name === system);
}

export interface StreamingCalls {
  /** `null`: success. The credentials are not retained here. */
  readonly connect: (signIn: StreamingSignIn) => Promise<ConnectProblem | null>;
  readonly disconnect: (name: string) => Promise<void>;
}

export function useStreamingCalls(): StreamingCalls {
  const engine = useEngine();
  return {
    connect: async (signIn) => {
      const answer = await engine.request('connectStreaming', signIn);
      if (!answer.ok) return problemOf(answer.error, signIn.urls[0] ?? null);
      await findStreaming(engine);
      return null;
    },
    disconnect: async (name) => {
      await engine.request('disconnectStreaming', name);
      await findStreaming(engine);
    },
  };
}
