// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { cleanup, fireEvent, render, within } from '@testing-library/react';
import { afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { ok } from '#lib/result.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { queries } from '#state/engine/queries.ts';
import { FlowsProvider } from '#state/flows.tsx';
import { loadEnglishMessages } from '#testing/messages.ts';
import { stubWindowSize } from '#testing/window-size.ts';
import { OpenCommand } from '#flows/open-command.ts';
import { MessagesPage } from './messages-page.tsx';

const stream = streamKey(domainName(''), accountId('APP'), streamName('ORDERS'));

beforeAll(loadEnglishMessages);
afterEach(() => {
  cleanup();
  queries.clear();
});

it('saves and replays the sequences that are listed, although the last 15 minutes have moved on', async () => {
  stubWindowSize();
  vi.stubGlobal('scrollTo', vi.fn());
  const engine = new EngineClient(() => ({ post: () => undefined, close: () => undefined }), 'b');
  onTestFinished(() => engine.close());
  const now = { from: 10, to: 20 };
  const asked = new Map<string, unknown>();
  vi.spyOn(engine, 'request').mockImplementation((_, query?: unknown) => {
    const { name, args } = query as { name: string; args: { limit?: number } };
    const state = { messages: now.to, firstSeq: 1, lastSeq: now.to };
    if (name === 'sequenceAt') return Promise.resolve(ok(ok(now.from))) as never;
    if (name === 'messagePage' && args.limit === 0) return Promise.resolve(ok(ok({ state }))) as never;
    asked.set(name, args);
    return new Promise<never>(() => undefined);
  });
  const open = vi.fn();
  const router = createRouter({
    routeTree: createRootRoute({ component: () => <MessagesPage stream={stream} /> }),
    history: createMemoryHistory({ initialEntries: ['/?first=15m'] }),
  });
  await router.load();
  render(
    <EngineProvider client={engine}>
      <FlowsProvider flows={{ FailureActions: () => null }}>
        <OpenCommand value={open}>
          <RouterProvider router={router} />
        </OpenCommand>
      </FlowsProvider>
    </EngineProvider>,
  );
  await vi.waitFor(() => expect(asked.has('messagePage')).toBe(true), 30_000);

  Object.assign(now, { from: 15, to: 30 });
  const menu = document.querySelector<HTMLElement>('[role="menu"]')!;
  menu.hidePopover = () => undefined;
  fireEvent(menu, Object.assign(new Event('toggle'), { newState: 'open' }));
  for (const item of [/^Save/, /^Replay/]) fireEvent.click(within(menu).getByText(item));
  const listed = { from: 10, to: 20 };
  await vi.waitFor(() => expect(asked.get('messageLines')).toMatchObject(listed), 30_000);
  expect(open.mock.calls).toMatchObject([[{ resend: listed }]]);
});
