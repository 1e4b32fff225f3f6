// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { act, cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { createStore } from 'zustand';
import type { BackupFacts } from '#domain/backups/backup.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { err, ok } from '#lib/result.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { queries } from '#state/engine/queries.ts';
import { keepInput } from '#state/stored/kept-input.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { RestoreScreen } from './restore-screen.tsx';

const holding = { messages: 8, bytes: 100, firstSeq: 1, lastSeq: 8, consumers: 0 };
const facts: BackupFacts = {
  ...{ config: readStreamConfig({ name: 'BIG' }).config, unknown: [], holding, state: '{}' },
  ...{ firstTime: null, lastTime: null, format: 'messages', size: 100 },
};

/** An interrupted restore of the backup of `original` under the name COPY. */
const interrupted = (original: string): AuditEntry => ({
  ...{ id: 'first', at: localMs(1), actor: { user: null, account: null }, request: null, end: null },
  before: { leader: null, members: [] },
  command: {
    ...{ kind: 'streamRestore', account: accountId('APP'), domain: domainName(''), original, state: '{}', holding },
    config: '{"name":"COPY"}',
  },
});

const listingOf = (rows: readonly unknown[]) => ({ rows, loaded: true });

/** Opens the page that retries the interrupted restore. Returns a function that delivers the audit log's rows. */
async function openRetry() {
  const listings: Record<string, unknown> = { cluster: listingOf([{ metas: [], accounts: [] }]) };
  const empty = listingOf([]);
  const listeners = new Set<() => void>();
  const client = {
    home: 'worker',
    state: createStore(() => ({ health: 'answering', status: null, person: null })),
    visible: () => undefined,
    subscribe: (_topic: string, _scope: unknown, listener: () => void) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    rows: (topic: string) => ({ listing: { getState: () => listings[topic] ?? empty } }),
    request: (_operation: string, args?: { readonly name?: string }) =>
      Promise.resolve(args?.name === 'readBackup' ? ok(ok({ facts })) : err({ code: 'notAvailable' })),
  } as unknown as EngineClient;
  const routeTree = createRootRoute({
    component: () => (
      <EngineProvider client={client}>
        <RestoreScreen />
      </EngineProvider>
    ),
  });
  const history = createMemoryHistory({ initialEntries: ['/?account=APP&again=first'] });
  render(<RouterProvider router={createRouter({ routeTree, history })} />);
  await screen.findByLabelText('Backup files');
  return (entries: readonly AuditEntry[]) =>
    act(() => {
      listings['audit'] = listingOf(entries);
      for (const listener of listeners) listener();
    });
}

const chooseBackup = () => userEvent.upload(screen.getByLabelText('Backup files'), new File(['tar'], 'big.tar'));

beforeAll(loadEnglishMessages);
afterEach(() => {
  cleanup();
  queries.clear();
});

it('keeps a file chosen before the audit log has loaded, and then applies the previous settings', async () => {
  const setAudit = await openRetry();
  await chooseBackup();
  expect(await screen.findByLabelText('Name')).toHaveProperty('value', 'BIG');
  setAudit([interrupted('BIG')]);
  expect(screen.getByLabelText('Name')).toHaveProperty('value', 'COPY');
});

it('keeps the file when a different backup is restored instead of the interrupted one', async () => {
  const setAudit = await openRetry();
  setAudit([interrupted('OTHER')]);
  await chooseBackup();
  await userEvent.click(await screen.findByRole('button', { name: 'Restore this one instead' }));
  expect(await screen.findByLabelText('Name')).toHaveProperty('value', 'BIG');
});

it('has the settings from before a reload once the backup is selected again', async () => {
  keepInput('restore\nAPP\nBIG', { name: 'TYPED', subjects: 'own', replicas: 3, keepsPlacement: true });
  await openRetry();
  await chooseBackup();
  expect(await screen.findByLabelText('Name')).toHaveProperty('value', 'TYPED');
});

it('names the file input by its label and describes it by the hints', async () => {
  await openRetry();
  const hints = screen.getByLabelText('Backup files').getAttribute('aria-describedby') ?? '';
  expect(document.getElementById(hints)?.textContent).toMatch(/^Select a \.tar file.*drop files or a folder here\.$/);
});
