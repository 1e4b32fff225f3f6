// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { act, cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { createStore, useStore } from 'zustand';
import { noSchemas } from '#domain/messages/protobuf/schemas.ts';
import type { StreamFacts } from '#domain/messages/reading/messages.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { err, ok } from '#lib/result.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { queries } from '#state/engine/queries.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { SearchForm } from './search-form.tsx';

beforeAll(loadEnglishMessages);
afterEach(() => {
  cleanup();
  queries.clear();
});

const at = (minute: number) => Date.UTC(2026, 10, 21, 1, minute);

/** A stream whose messages were stored at `times`. */
async function show() {
  const stream = {
    key: streamKey(domainName(''), accountId('APP'), streamName('S')),
    times: [at(1), at(2)],
    isUp: true,
  };
  const state = () => {
    const { length } = stream.times;
    return { firstSeq: 1, lastSeq: length, messages: length, bytes: length, asOf: Date.now() } as StreamFacts;
  };
  const request = (op: string, { name, args }: { name: string; args: { time: number } }) => {
    if (op === 'readSchemas') return Promise.resolve(ok(noSchemas));
    const found = stream.times.findIndex((time) => time >= args.time) + 1 || null;
    return Promise.resolve(
      ok(stream.isUp ? ok(name === 'sequenceAt' ? found : { state: state() }) : err({ kind: 'silent' })),
    );
  };
  const client = Object.assign(new EngineClient(() => ({ post: vi.fn(), close: vi.fn() }), 'b'), { request });
  onTestFinished(() => client.close());
  const onSave = vi.fn();
  const poll = createStore(() => ({ state: state(), isStale: false }));
  const Form = () => (
    <EngineProvider client={client}>
      <SearchForm stream={stream.key} filter="" {...useStore(poll)} onSearch={vi.fn()} onSave={onSave} />
    </EngineProvider>
  );
  const router = createRouter({ routeTree: createRootRoute({ component: Form }), history: createMemoryHistory() });
  await router.load();
  render(<RouterProvider router={router} />);
  await screen.findByRole('form');
  return { stream, onSave, poll: () => act(() => poll.setState({ state: state(), isStale: !stream.isUp })) };
}

const type = (label: RegExp, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } });
const save = () => screen.getByRole<HTMLButtonElement>('button', { name: /Save range/ });

it('leaves out a message that arrives after the end of the range was typed', async () => {
  const { stream, onSave } = await show();
  type(/^To/, '2026-11-21 01:03Z');
  await screen.findByText(/sequences 1 to 2/);
  stream.times.push(at(3) + 59_000, at(4));
  fireEvent.click(save());
  await waitFor(() => expect(onSave.mock.calls).toMatchObject([[{ range: { from: 1, to: 3 } }]]));
});

it('offers a range that was empty once a message arrives in it', async () => {
  const { stream, poll } = await show();
  type(/^From/, '2026-11-21 01:03Z');
  await screen.findByText('The stream has no messages in this range.');
  expect(save().disabled).toBe(true);
  stream.times.push(at(4));
  poll();
  await screen.findByText(/sequences 3 to 3/);
  expect(save().disabled).toBe(false);
});

it.each([
  ['2', '1'],
  ['1h', '2h'],
])('says that %s to %s is reversed', async (from, to) => {
  await show();
  type(/^From/, from);
  type(/^To/, to);
  expect(screen.getByText('The range ends before it starts.')).toBeDefined();
  expect(save().disabled).toBe(true);
});

it('marks an old state, and starts nothing on it', async () => {
  const { stream, onSave, poll } = await show();
  stream.isUp = false;
  poll();
  expect(screen.getByText(/cannot be refreshed/)).toBeDefined();
  fireEvent.click(save());
  await screen.findByText(/The request timed out/);
  expect(onSave).not.toHaveBeenCalled();
});
