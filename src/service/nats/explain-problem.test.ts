import { expect, it } from 'vitest';
import { natsHome, valueOf } from '#testing/nats-home.ts';
import { explainProblem } from './explain-problem.ts';
import { fault } from './socket-fault.ts';
import { resolveTarget, type TargetFlags } from './target.ts';

it('says how to name a server if none is named and the default one is not there', () => {
  const { env, context } = natsHome();
  const explain = (flags: TargetFlags) =>
    explainProblem({ ...fault('portClosed'), url: null }, valueOf(resolveTarget(flags, env)));
  expect(explain({}).problem).toBe('No nats context is selected, and nothing listens at nats://127.0.0.1:4222.');
  expect(explain({}).next).toMatch(/--server.*nats context add/);
  context('prod', {});
  expect(explain({}).next).toContain('one of these: prod');
  for (const flags of [{ server: '127.0.0.1' }, { context: 'prod' }])
    expect(explain(flags).problem).toMatch(/^Nothing listens/);
});

it.each([
  ['hunter2  \n', true],
  ['hunter2\n  \n', true],
  ['\thunter2', true],
  ['hunter2\nsecond line', true],
  ['hunter2 b\r\n', false],
])('mentions white space in a rejected secret (case %#)', (content, isMentioned) => {
  const { env, write } = natsHome();
  const file = write('secret', content);
  for (const flags of [{ user: 'ada', 'password-file': file }, { 'token-file': file }]) {
    const target = valueOf(resolveTarget({ server: 'n1', ...flags }, env));
    const { problem, next } = explainProblem({ code: 'wrongPassword', url: null, detail: null }, target);
    expect(next.includes('white space')).toBe(isMentioned);
    expect(problem + next).not.toContain('hunter2');
  }
});
