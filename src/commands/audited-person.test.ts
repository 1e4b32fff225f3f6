import { expect, test } from 'vitest';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import type { AuditTarget } from '#domain/session/installation/audit-target.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { addStream } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';

const domain = domainName('');
const stepDown = { kind: 'metaStepDown', domain, preferred: null } as const;

async function session(target: AuditTarget | null = null) {
  const kept: AuditEntry[] = [];
  const keep = (entry: AuditEntry) => Promise.resolve(void kept.push(entry));
  const one = await commandSession(createCommands, { audit: { target, keep } });
  const until = async (isDone: () => boolean) => {
    for (let step = 0; step < 4000 && !isDone(); step += 1) await one.clock.advance(50);
    expect(isDone()).toBe(true);
  };
  const runAs = (person: string, plan: Plan) => one.commands.run(plan, new AbortController().signal, { person });
  return { ...one, kept, until, runAs, ended: () => kept.filter(({ end }) => end !== null) };
}

test('the audit log has the request that the engine planned, whatever the page returns', async () => {
  const { plan, run, kept, changes } = await session();
  await run({ ...(await plan(stepDown)), request: { subject: ['harmless'], body: 'nothing' } });
  const subject = '$JS.API.META.LEADER.STEPDOWN';
  expect(changes).toEqual([subject]);
  expect(kept.map(({ request }) => request)).toEqual([1, 2].map(() => ({ subject, body: '' })));
});

test('two people who act at once are each named, and still take turns', async () => {
  const { plan, runAs, until, ended, changes } = await session();
  const confirmed = await plan(stepDown);
  void Promise.all([runAs('ann', confirmed), runAs('bob', { ...confirmed })]);
  await until(() => ended().length === 2);
  expect(ended().map(({ actor, end }) => [actor.person, actor.user, end?.outcome.kind])).toEqual([
    ['ann', 'admin', 'verified'],
    ['bob', 'admin', 'aborted'],
  ]);
  expect(changes).toHaveLength(1);
});

test('the person is one token of the audit subject, and stands in full in the record', async () => {
  const { plan, runAs, until, ended, transport } = await session({ subject: 'audit.{user}', policy: 'required' });
  const records: [string, unknown][] = [];
  transport.sendChange = (subject, body, options) => {
    if (!subject.startsWith('audit.')) return transport.request(subject, body, options);
    records.push([subject, JSON.parse(body)]);
    return Promise.resolve(replyOf({ stream: 'AUDIT', seq: 1 }));
  };
  const person = 'Ann Lee.*@example.org';
  void runAs(person, await plan(stepDown));
  await until(() => ended().length > 0);
  expect(records[0]).toMatchObject(['audit.Ann_Lee___example_org', { actor: { person, user: 'admin' } }]);
});

test('each move of an evacuation names who last started or resumed it', async () => {
  const { cluster, clock, commands, answerWith, changes, until, ended } = await session();
  for (const name of ['A', 'B', 'C', 'D', 'E']) addStream(cluster, 'APP', name, ['n1', 'n2', 'n3']);
  await clock.advance(70_000);
  answerWith(replyOf({ type: 'stream' }), () => {
    const name = changes.at(-1)?.split('.').at(-1);
    [...cluster.streams.values()].find((one) => one.name === name)?.copies.splice(2, 1, 'n4');
  });
  const start = { kind: 'start', server: serverName('n3'), domain, pace: 'paced' } as const;
  const run = () => commands.evacuation.run;
  await commands.evacuation.ask(start, 'ann');
  await commands.evacuation.ask({ kind: 'pause' }, 'bob');
  expect(run()?.state).toEqual({ kind: 'paused', person: 'bob' });
  await until(() => ended().length > 0 && run()?.sent.length === 0);
  const byAnn = ended().length;
  await commands.evacuation.ask(start, 'eve');
  await until(() => run()?.state.kind === 'ended');
  expect(byAnn).toBeLessThan(6);
  expect(ended().map(({ actor }) => actor.person)).toEqual(
    Array.from({ length: 6 }, (_, at) => (at < byAnn ? 'ann' : 'eve')),
  );
});
