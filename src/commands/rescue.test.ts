import { describe, expect, it } from 'vitest';
import { rescueChecks, type Command } from '#domain/actions/commands/command.ts';
import { domainName } from '#domain/base/ids.ts';
import { commandSession } from '#testing/command-session.ts';
import { electMetaLeader } from '#testing/scripted-server/answer.ts';
import { nodeOf } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';

const rescue: Command = { kind: 'metaRescue', domain: domainName(''), checks: rescueChecks };
const took = (server: string) => ({ server, server_id: server.toUpperCase(), prev_quorum: 3, new_quorum: 2 });
const error = { code: 500, err_code: 10224, description: 'log is empty' };
const refused = (server: string) => ({ server, server_id: server.toUpperCase(), error });

/**
 * Of five servers, n1 and n2 survive and respond to the rescue with `replies`, in order. `leads` is elected in the
 * meantime.
 */
async function rescued(replies: readonly object[], leads: string | null) {
  const session = await commandSession(createCommands);
  const { cluster, transport, clock } = session;
  electMetaLeader(cluster, null, transport.emit);
  for (const name of ['n3', 'n4', 'n5']) nodeOf(cluster, name).up = false;
  await clock.advance(8000);
  session.model();
  await clock.advance(620_000);
  const seen = session.answerInTurn(replies, () => {
    if (leads === null) return;
    cluster.rescuedTo = 2;
    electMetaLeader(cluster, leads, transport.emit);
  });
  const ran = await session.run(await session.plan(rescue));
  return { outcome: ran.ok ? ran.value : null, heard: seen() };
}

describe('a meta group rescue', () => {
  it.each([
    [
      ['n2', 'n1'],
      [refused('n2'), took('n1')],
    ],
    [
      ['n1', 'n2'],
      [took('n1'), refused('n2')],
    ],
  ])('succeeds if one peer accepts it, whichever responds first (%s)', async (_, replies) => {
    const { outcome, heard: seen } = await rescued(replies, 'n1');
    expect(outcome).toMatchObject({
      kind: 'verified',
      result: { kind: 'leads', leader: 'n1' },
      rescue: [
        { server: 'n1', refused: null },
        { server: 'n2', refused: 'log is empty' },
      ],
    });
    expect(seen).toBe(2);
  });

  it("fails with each peer's error if all refuse", async () => {
    const { outcome } = await rescued([refused('n2'), refused('n1')], null);
    expect(outcome).toEqual({
      kind: 'failed',
      code: 10224,
      description: 'log is empty',
      rescue: ['n1', 'n2'].map((server) => ({ server, refused: 'log is empty' })),
    });
  });

  it('goes on to verification if a peer has not responded', async () => {
    const { outcome } = await rescued([refused('n2')], null);
    expect(outcome).toMatchObject({ kind: 'notVerified', reason: 'leaderless', rescue: [{ server: 'n2' }] });
  });
});
