// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import type { SubjectsResult } from '#domain/messages/reading/subjects.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { ok } from '#lib/result.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { loadEnglishMessages } from '#testing/messages.ts';
import { SubjectsStatus } from './subjects-status.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

it('a million subjects are shown as a partial list, and more are loaded on request', async () => {
  const account = accountId('APP');
  const stream = streamKey(domainName(''), account, streamName('S'));
  const query = { stream, filter: '>', under: '', search: '', sort: 'name', notBefore: 0, wanted: 1 } as const;
  const last: SubjectsResult = {
    ...{ rows: [], count: 0, subjects: 100_000, messages: 100_000 },
    ...{ total: 1_000_000, read: 100_000, asOf: localMs(0) },
  };
  const request = vi.fn((_name: string, _args: unknown) => Promise.resolve(ok(ok({ ...last, read: 200_000 }))));
  const onRead = vi.fn();
  render(
    <EngineProvider client={{ visible: () => undefined, request } as unknown as EngineClient}>
      <SubjectsStatus query={query} last={last} rows={0} loading={false} account={account} onRead={onRead} />
    </EngineProvider>,
  );
  expect(screen.getByText(/Only the first 100,000 of 1,000,000 subjects/)).toBeDefined();
  expect(request).not.toHaveBeenCalled();
  fireEvent.click(screen.getByRole('button', { name: 'Load more' }));
  await expect.poll(() => onRead).toHaveBeenCalledWith(200_000);
  expect(request.mock.calls[0]?.[1]).toMatchObject({ name: 'subjects', args: { wanted: 100_001 } });
});
