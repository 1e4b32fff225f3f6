// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { act, cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { startI18n } from '#app/i18n/start.ts';
import type { RestoreLeftovers } from '#domain/backups/restore-leftovers.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { queries } from '#state/engine/queries.ts';
import { UnfinishedRestores } from './unfinished-restores.tsx';

const basis = { leader: null, members: [] };
const entry: AuditEntry = {
  ...{ id: '1', at: localMs(1), actor: { user: null, account: null }, request: null, before: basis, end: null },
  command: {
    ...{ kind: 'streamRestore', account: accountId('APP'), domain: domainName(''), original: 'BIG', state: '{}' },
    config: '{"name":"BIG"}',
    holding: { messages: 8, bytes: 100, firstSeq: 1, lastSeq: 8, consumers: 0 },
  },
};
const listing = { rows: [entry], loaded: true };
const nothing = { rows: [], loaded: true };

/** The state shown for an unfinished restore, given the engine's response. */
async function shownFor(
  answer: Result<Result<RestoreLeftovers, AccountQueryError>, OpError>,
): Promise<string | undefined> {
  const client = {
    visible: () => undefined,
    subscribe: () => () => undefined,
    state: createStore(() => ({ health: 'answering', status: null, person: null })),
    rows: (topic: string) => ({ listing: { getState: () => (topic === 'audit' ? listing : nothing) } }),
    request: () => Promise.resolve(answer),
  } as unknown as EngineClient;
  const routeTree = createRootRoute({
    component: () => (
      <EngineProvider client={client}>
        <UnfinishedRestores />
      </EngineProvider>
    ),
  });
  render(<RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />);
  await act(() => vi.advanceTimersByTimeAsync(100));
  const state = screen.queryByTestId('unfinished-restore')?.dataset['state'];
  cleanup();
  queries.clear();
  return state;
}

beforeAll(startI18n);
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('an unfinished restore shows the state that the servers report, and is hidden if they cannot be queried', async () => {
  expect(await shownFor(ok(ok({ kind: 'name' })))).toBe('name');
  expect(await shownFor(ok(ok({ kind: 'unknown' })))).toBe('unknown');
  // The user or the page is read-only.
  expect(await shownFor(err({ code: 'notAvailable' }))).toBeUndefined();
  expect(await shownFor(ok(err({ kind: 'noAccess' })))).toBeUndefined();
});
