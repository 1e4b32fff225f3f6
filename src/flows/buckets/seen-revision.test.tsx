// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { createStore, useStore } from 'zustand';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { ListedObject } from '#domain/buckets/buckets.ts';
import { ok } from '#lib/result.ts';
import { invalidateAccountQuery } from '#state/account/use-account-query.ts';
import { jobs } from '#state/actions/use-job.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { queries } from '#state/engine/queries.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { KeyPanel } from './key-panel.tsx';
import { ObjectPanel } from './object-panel.tsx';
import { UploadDialog } from './upload-dialog.tsx';

const stream = streamKey(domainName(''), accountId('APP'), streamName('BUCKET'));

beforeAll(async () => {
  await loadEnglishMessages();
  // jsdom has dialog elements but cannot show them.
  HTMLDialogElement.prototype.showModal = () => undefined;
  HTMLDialogElement.prototype.close = () => undefined;
});
afterEach(() => {
  cleanup();
  queries.clear();
  jobs.setState({}, true);
  sessionStorage.clear();
});

/** Shows something at revision 1. `overtake` shows it at revision 2. */
async function show(at: (revision: number) => ReactNode, older: readonly object[] = []) {
  const revision = createStore(() => 1);
  const writes: unknown[] = [];
  const engine = new EngineClient(() => ({ post: () => undefined, close: () => undefined }), 'b');
  onTestFinished(() => engine.close());
  vi.stubGlobal('scrollTo', () => undefined);
  vi.spyOn(engine, 'request').mockImplementation((_, query?: unknown) => {
    const { name, args } = query as { name: string; args: unknown };
    const entry = {
      key: 'a',
      revision: revision.getState(),
      operation: 'put',
      at: 0,
      size: 0,
      value: new Uint8Array(),
    };
    if (name === 'keyHistory')
      return Promise.resolve(ok(ok([entry, ...older.map((one) => ({ ...entry, ...one }))]))) as never;
    writes.push(args);
    return Promise.resolve(ok({ ok: false, error: { kind: 'aborted' } })) as never;
  });
  const Shown = () => at(useStore(revision));
  const router = createRouter({ routeTree: createRootRoute({ component: Shown }), history: createMemoryHistory() });
  await router.load();
  render(
    <EngineProvider client={engine}>
      <RouterProvider router={router} />
    </EngineProvider>,
  );
  const overtake = () => {
    act(() => revision.setState(2));
    invalidateAccountQuery('keyHistory');
  };
  return { writes, overtake };
}

const objectAt = (revision: number): ListedObject => ({
  ...{ entry: 'YQ==', name: 'a', misnamed: false, description: '', size: 0, chunks: 0, digest: '', modified: '' },
  ...{ metadata: {}, headers: [], more: 0, link: null, revision, at: serverMs(0) },
});
const press = async (text: string) => fireEvent.click(await screen.findByText(text, {}, { timeout: 30_000 }));
const type = (label: string) => fireEvent.change(screen.getByLabelText(label), { target: { value: 'a' } });

it.each(['Delete', 'Purge'])('%s… holds the revision of the key that was shown', async (verb) => {
  const { writes, overtake } = await show(() => (
    <KeyPanel stream={stream} name="a" revision={null} isConnected onClose={() => undefined} />
  ));
  await press(`${verb}…`);
  overtake();
  await vi.waitFor(() => expect(screen.getByTestId('key-value').dataset['revision']).toBe('2'), 30_000);
  if (verb === 'Purge') type('Confirmation');
  await press(`${verb} key`);
  expect(writes).toMatchObject([{ write: { revision: 1 } }]);
});

it('a key that has revisions under another bucket’s name can be deleted, but not purged', async () => {
  await show(
    () => <KeyPanel stream={stream} name="a" revision={null} isConnected onClose={() => undefined} />,
    [{ revision: 0, storedAs: 'conf' }],
  );
  const refusal = async (text: string) => (await screen.findByText(text, {}, { timeout: 30_000 })).title;
  expect([await refusal('Delete…'), await refusal('Purge…')]).toEqual(['', expect.stringContaining('conf')]);
});

it('Delete… holds the revision of the object that was shown', async () => {
  const { writes, overtake } = await show((revision) => (
    <ObjectPanel stream={stream} object={objectAt(revision)} canChange />
  ));
  await press('Delete…');
  overtake();
  type('Confirmation');
  await press('Delete object');
  expect(writes).toMatchObject([{ revision: 1 }]);
});

it('an upload holds the revision of the object that it said it would replace', async () => {
  const { writes, overtake } = await show((revision) => (
    <UploadDialog stream={stream} known={[objectAt(revision)]} onClose={() => undefined} />
  ));
  fireEvent.change(screen.getByLabelText('File'), { target: { files: [new File([], 'a')] } });
  type('Confirmation');
  overtake();
  await press('Upload');
  expect(writes).toMatchObject([{ args: { replaces: 1 } }]);
});
