import { describe, expect, it } from 'vitest';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { inTurn } from './group-queue.ts';

const domain = domainName('');
const stream = (name: string) => streamKey(domain, accountId('APP'), streamName(name));
const stepDown = (name: string): Command => ({ kind: 'streamStepDown', stream: stream(name), preferred: null });
const move: Command = { kind: 'streamMove', stream: stream('A'), from: serverName('n1') };
const metaStepDown: Command = { kind: 'metaStepDown', domain, preferred: null };

/** Whether the second command starts while the first is still running. */
async function overlaps(first: Command, second: Command): Promise<boolean> {
  const session = {};
  let isOver = false;
  const running = inTurn(session, first, () => new Promise(setImmediate).then(() => (isOver = true)));
  const startedEarly = await inTurn(session, second, () => Promise.resolve(!isOver));
  await running;
  return startedEarly;
}

describe('the queue of a Raft group', () => {
  it.each<[string, Command, Command, boolean]>([
    ['two actions on one stream', move, stepDown('A'), false],
    ['two on the meta group', metaStepDown, { kind: 'serverEvacuate', domain, server: serverName('n1') }, false],
    ['actions on two streams', stepDown('A'), stepDown('B'), true],
    ['a stream and the meta group', stepDown('A'), metaStepDown, true],
    ['a move and its cancellation', move, { kind: 'streamCancelMove', stream: stream('A') }, true],
  ])('decides whether %s overlap', async (_what, first, second, expected) => {
    expect(await overlaps(first, second)).toBe(expected);
  });

  it('continues after a command has thrown', async () => {
    const session = {};
    const broken = inTurn(session, move, () => Promise.reject(new Error('a bug')));
    const next = inTurn(session, move, () => Promise.resolve('ran'));
    await expect(broken).rejects.toThrow('a bug');
    expect(await next).toBe('ran');
  });
});
