// @vitest-environment jsdom
import { act, cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { queries } from '#state/engine/queries.ts';
import {
  invalidateAccountQuery,
  transientRetryDelay,
  useAccountQuery,
  useAccountQueryWithLast,
} from './use-account-query.ts';

const stream = 'S' as StreamKey;
const unresponsive: AccountQueryError = { kind: 'silent' };

type Answer = Result<unknown, AccountQueryError>;
let answers: ((answer: Answer) => void)[] = [];

/** Every request stays pending until the test resolves it. */
const client = {
  state: createStore(() => ({ clockOffset: 0 })),
  visible: () => undefined,
  request: () =>
    new Promise((resolve) => {
      answers.push((answer) => resolve(ok(answer)));
    }),
} as unknown as EngineClient;

async function answer(value: Answer) {
  await act(async () => {
    answers.shift()?.(value);
    await vi.advanceTimersByTimeAsync(0);
  });
}
const pass = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));

function Message({ seq, keep }: { readonly seq: number; readonly keep: boolean }) {
  const reported = useAccountQuery('message', { stream, at: { kind: 'sequence', seq } }, { keep });
  return <p>{reported === null ? 'waiting' : JSON.stringify(reported)}</p>;
}
function Objects() {
  const { answer: newest, told: reported } = useAccountQueryWithLast('objectList', { stream }, { every: 5000 });
  return (
    <p>{`${newest?.ok === false ? 'failed' : 'fine'}, ${reported === null ? 'unknown' : reported.value.objects.length} at ${reported?.at}`}</p>
  );
}
const draw = (node: React.ReactNode) => <EngineProvider client={client}>{node}</EngineProvider>;
const shown = () => screen.getByRole('paragraph').textContent;

beforeEach(() => {
  vi.useFakeTimers({ now: 1000 });
  answers = [];
});
afterEach(() => {
  cleanup();
  queries.clear();
  vi.useRealTimers();
});

describe('an account query', () => {
  it('does not show the result of a different query', async () => {
    const { rerender } = render(draw(<Message seq={1} keep={false} />));
    await answer(ok(null));
    expect(shown()).toBe('{"ok":true,"value":null}');
    rerender(draw(<Message seq={2} keep={false} />));
    expect(shown()).toBe('waiting');
  });

  it('keeps the previous result while loading the next one for the same item', async () => {
    const { rerender } = render(draw(<Message seq={1} keep />));
    await answer(ok(null));
    rerender(draw(<Message seq={2} keep />));
    expect(shown()).toBe('{"ok":true,"value":null}');
  });

  it('is retried after a transient failure until it succeeds', async () => {
    render(draw(<Message seq={1} keep={false} />));
    await answer(err(unresponsive));
    expect(shown()).toContain('silent');
    expect(answers).toHaveLength(0);
    await pass(transientRetryDelay);
    await answer(ok(null));
    expect(shown()).toBe('{"ok":true,"value":null}');
    await pass(10 * transientRetryDelay);
    expect(answers).toHaveLength(0);
  });

  it('is retried while there is no leader', async () => {
    render(draw(<Message seq={1} keep={false} />));
    await answer(err({ kind: 'refused', code: 10008, description: 'JetStream system temporarily unavailable' }));
    await pass(2 * transientRetryDelay);
    expect(answers).toHaveLength(1);
  });

  it('is not retried after a permission error', async () => {
    render(draw(<Message seq={1} keep={false} />));
    await answer(err({ kind: 'denied' }));
    await pass(10 * transientRetryDelay);
    expect(answers).toHaveLength(0);
  });

  it('is refetched when invalidated', async () => {
    render(draw(<Message seq={1} keep={false} />));
    await answer(ok(null));
    act(() => invalidateAccountQuery('message'));
    expect(answers).toHaveLength(1);
  });

  it('keeps the last result and its time while later requests fail', async () => {
    render(draw(<Objects />));
    expect(shown()).toBe('fine, unknown at undefined');
    await answer(ok({ objects: [{ name: 'one' }] }));
    expect(shown()).toBe('fine, 1 at 1000');
    await pass(5000);
    await answer(err(unresponsive));
    expect(shown()).toBe('failed, 1 at 1000');
    await pass(5000);
    await answer(ok({ objects: [] }));
    expect(shown()).toBe('fine, 0 at 11000');
  });
});
