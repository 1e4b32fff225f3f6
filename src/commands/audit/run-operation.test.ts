import { describe, expect, it } from 'vitest';
import type { Operation } from '#contract/contract.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { AuditPolicy } from '#domain/session/installation/audit-target.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { replyOf } from '#testing/command-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { runOperation } from './run-operation.ts';

type Trouble = 'none' | 'diskFull' | 'diskHangs' | 'noQuorum';

function session(trouble: Trouble, policy: AuditPolicy = 'required') {
  const clock = fakeClock();
  const entries = new Map<string, AuditEntry>();
  /** The phases that the audit stream has stored, and the operations that have run. */
  const steps: string[] = [];
  const keep = (entry: AuditEntry) => {
    entries.set(entry.id, entry);
    if (trouble === 'diskHangs') return new Promise(() => undefined);
    return trouble === 'diskFull' ? Promise.reject(new Error('ENOSPC')) : Promise.resolve();
  };
  const change = ({ body }: { body: string }, deadline: number) => {
    if (trouble === 'noQuorum')
      return new Promise((resolve) => void clock.after(deadline, () => resolve(err({ code: 'outcomeUnknown' }))));
    steps.push((JSON.parse(body) as { phase: string }).phase);
    return Promise.resolve(replyOf({ stream: 'AUDIT', seq: 1 }));
  };
  const audit = { target: { subject: 'audit', policy }, cluster: () => 'C', actor: () => ({ user: 'ann' }), keep };
  const deps = { clock, audit, senders: { sendChange: change } } as unknown as PipelineDeps;
  const closing = new AbortController();
  const page = { closed: closing.signal, service: null };
  const ask = (name: Operation, args: unknown, response: Result<unknown, AccountQueryError> = ok(null)) =>
    runOperation(deps, {
      name,
      args,
      page,
      run: () => {
        steps.push(name);
        return Promise.resolve(response);
      },
      refuse: (reason): AccountQueryError => ({ kind: 'notSent', reason }),
    });
  const entriesAfter = async (ms: number) => {
    await clock.advance(ms);
    return [...entries.values()];
  };
  return { ask, steps, entriesAfter, closing };
}

const stream = '\nAPP\nS';
const deletion = { stream, entry: 'YQ==', revision: null };
const range = { stream, from: 1, to: 9, filter: '' };

it('a write runs between its two records', async () => {
  const { ask, steps, entriesAfter } = session('none');
  await ask('query:objectDelete', deletion);
  expect(await entriesAfter(0)).toMatchObject([{ command: { item: 'a' }, published: 'whole' }]);
  expect(steps).toEqual(['intent', 'query:objectDelete', 'result']);
});

describe.each([
  ['diskFull', 'auditNotSaved'],
  ['diskHangs', 'auditNotSaved'],
  ['noQuorum', 'auditNotTaken'],
] as const)('with %s', (trouble, reason) => {
  it('a write is refused', async () => {
    const { ask, steps, entriesAfter } = session(trouble);
    const response = ask('query:objectDelete', deletion);
    expect(await entriesAfter(20_000)).toMatchObject([{ end: { outcome: { kind: 'aborted', reason } } }]);
    expect(await response).toEqual(err({ kind: 'notSent', reason }));
    expect(steps).toEqual([]);
  });

  it.each([
    ['incidentAcknowledge', 'triage', { incident: 'a', decision: { kind: 'acknowledged' } }, null],
    ['incidentMute', 'triage', { incident: 'a', decision: { kind: 'muted', reason: '', until: 1 } }, null],
    ['incidentClose', 'triage', { incident: 'a', close: { reason: 'No backup', seenAt: 1 } }, null],
    ['clusterRebuilt', 'triage', { cluster: 'rebuilt' }, null],
    ['triageWithdraw', 'triage', { incident: 'a', decision: null }, null],
    ['serverUnmute', 'triage', { server: 'n1', mute: null }, null],
    ['expectedSave', 'editExpected', { kind: 'save' }, null],
    ['streamingPause', 'controlMove', { kind: 'pause' }, null],
    ['messagesSave', 'query:messageLines', range, { next: 10 }],
  ] as const)('%s is done while the clock stands still, and has its entry', async (kind, name, args, value) => {
    const { ask, entriesAfter } = session(trouble);
    expect(await ask(name, args, ok(value))).toEqual(ok(value));
    expect(await entriesAfter(20_000)).toMatchObject([{ command: { kind }, end: { outcome: { kind: 'verified' } } }]);
  });
});

it('a write does not wait for a best-effort audit stream', async () => {
  const { ask, entriesAfter } = session('noQuorum', 'best-effort');
  expect(await ask('query:objectDelete', deletion)).toEqual(ok(null));
  expect(await entriesAfter(5000)).toMatchObject([{ published: 'failed', end: { outcome: { kind: 'verified' } } }]);
});

describe('a range that is saved in steps is one entry', () => {
  async function afterTwoSteps() {
    const own = session('none');
    for (const from of [1, 4]) {
      await own.ask('query:messageLines', { ...range, from }, ok({ next: from + 3, messages: 3, bytes: 30 }));
      expect(await own.entriesAfter(40_000)).toMatchObject([{ end: null }]);
    }
    return own;
  }
  const tally = { messages: 6, bytes: 60, sequences: [1, 6] };

  it('which ends with its last step', async () => {
    const { ask, entriesAfter } = await afterTwoSteps();
    await ask('query:messageLines', { ...range, from: 7 }, ok({ next: 10, messages: 1, bytes: 1 }));
    expect(await entriesAfter(0)).toMatchObject([
      { end: { outcome: { kind: 'verified' }, tally: { messages: 7, sequences: [1, 9] } } },
    ]);
  });

  it('which ends with a failure', async () => {
    const { ask, entriesAfter } = await afterTwoSteps();
    await ask('query:messageLines', { ...range, from: 7 }, err({ kind: 'denied' }));
    expect(await entriesAfter(0)).toMatchObject([{ end: { outcome: { kind: 'failed' }, tally } }]);
  });

  it('which ends when no step follows', async () => {
    const { entriesAfter } = await afterTwoSteps();
    expect(await entriesAfter(20_000)).toMatchObject([{ end: { outcome: { reason: 'calledOff' }, tally } }]);
  });

  it('which ends with its page', async () => {
    const { closing, entriesAfter } = await afterTwoSteps();
    closing.abort();
    expect(await entriesAfter(0)).toMatchObject([{ end: { outcome: { reason: 'calledOff' }, tally } }]);
  });
});
