import { expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { FakeLinkClock } from '#testing/fakes/fake-link.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { readJob, startJob } from './job-ops.ts';

it('a job is known only to the page that started it', async () => {
  const never = new AbortController().signal;
  const transport = { state: 'live', onState: () => () => undefined };
  const deps = {
    clock: new FakeLinkClock(),
    senders: { own: () => transport, forContents: () => Promise.resolve({ own: () => transport }) },
    apiPrefix: () => ['$JS', 'API'],
  } as unknown as PipelineDeps;
  const page = { closed: never, service: null };
  const stream = streamKey(domainName(''), accountId('APP'), streamName('SHELF'));
  const started = await startJob(deps, { kind: 'backup', args: { stream, consumers: true, check: false } }, page);
  if (!started.ok) throw new Error('not started');
  const args = { job: started.value, after: 0 };
  expect(await readJob(deps, args, never, page)).toMatchObject({ value: { report: { kind: 'backup' } } });
  expect(await readJob(deps, args, never, { ...page })).toEqual({ ok: true, value: null });
});
