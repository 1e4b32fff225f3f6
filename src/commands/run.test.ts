import { describe, expect, it } from 'vitest';
import { domainName } from '#domain/base/ids.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { nodeOf } from '#testing/scripted-server/cluster.ts';
import type { Reply, TransportError } from '#transport/transport.ts';
import { createCommands } from './create-commands.ts';

const command = { kind: 'metaStepDown', domain: domainName(''), preferred: null } as const;

async function session(options: { readonly isReadOnly?: boolean } = {}) {
  const one = await commandSession(createCommands, options);
  const sent = () => one.transport.requests.filter(({ subject }) => subject === '$JS.API.META.LEADER.STEPDOWN');
  return { ...one, sent };
}

function responding(answer: Result<Reply, TransportError>) {
  return () => Promise.resolve(answer);
}

describe('a meta leader step-down', () => {
  it('is refused for a read-only user, and nothing is sent', async () => {
    const { commands, run, sent } = await session({ isReadOnly: true });
    const plan = await commands.plan(command);
    expect(plan.permit).toEqual({ kind: 'refused', reason: 'readOnly' });
    expect(await run(plan)).toEqual(ok({ kind: 'aborted', reason: 'readOnly' }));
    expect(sent()).toEqual([]);
  });

  it('is sent once with an empty body and verified by reading the state', async () => {
    const { commands, run, sent } = await session();
    const plan = await commands.plan(command);
    expect(plan).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1' },
      effect: { candidates: ['n2', 'n3', 'n4', 'n5'] },
    });
    expect(await run(plan)).toMatchObject({ ok: true, value: { kind: 'verified', result: { leader: 'n2' } } });
    expect(sent().map(({ body }) => body)).toEqual(['']);
  });

  it('is not verified if it was accepted but changed nothing', async () => {
    const { commands, transport, run, sent } = await session();
    transport.sendChange = responding(replyOf({ success: true }));
    expect(await run(await commands.plan(command))).toEqual({
      ok: true,
      value: { kind: 'notVerified', reason: 'timeout' },
    });
    expect(sent()).toHaveLength(0);
  });

  it('is verified by reading the state if its reply is lost, and is never resent', async () => {
    const { commands, cluster, transport, run } = await session();
    let changes = 0;
    transport.sendChange = () => {
      changes += 1;
      cluster.metaLeader = 'n4';
      return Promise.resolve(err({ code: 'outcomeUnknown' }));
    };
    expect(await run(await commands.plan(command))).toMatchObject({
      ok: true,
      value: { kind: 'verified', result: { leader: 'n4' } },
    });
    expect(changes).toBe(1);
  });

  it("uses the leader's response, not that of a peer that sees no leader", async () => {
    const { commands, cluster, answerInTurn, run } = await session();
    const error = { code: 503, err_code: 10008, description: 'JetStream system temporarily unavailable' };
    const seen = answerInTurn([{ error }, { success: true }], () => (cluster.metaLeader = 'n4'));
    expect(await run(await commands.plan(command))).toMatchObject({ ok: true, value: { kind: 'verified' } });
    expect(seen()).toBe(2);
    answerInTurn([{ error }]);
    expect(await run(await commands.plan(command))).toMatchObject({ ok: true, value: { kind: 'failed', code: 10008 } });
  });

  it("fails with the server's error if the leader refuses it", async () => {
    const { commands, transport, run } = await session();
    const error = { code: 400, err_code: 10005, description: 'no replacement peer connected' };
    transport.sendChange = responding(replyOf({ error }));
    expect(await run(await commands.plan(command))).toEqual({
      ok: true,
      value: { kind: 'failed', code: 10005, description: 'no replacement peer connected' },
    });
  });

  it('fails if the user lacks permission', async () => {
    const { commands, transport, run } = await session();
    transport.sendChange = responding(err({ code: 'denied', operation: 'publish' }));
    expect(await run(await commands.plan(command))).toMatchObject({ value: { kind: 'failed', description: 'denied' } });
  });

  it('is not sent if the leader has changed since planning', async () => {
    const { commands, cluster, run, sent } = await session();
    const plan = await commands.plan(command);
    cluster.metaLeader = 'n3';
    expect(await run(plan)).toEqual({ ok: true, value: { kind: 'aborted', reason: 'planChanged' } });
    expect(sent()).toEqual([]);
  });

  it('is sent once if two pages request it at the same time', async () => {
    const { commands, run, sent } = await session();
    const [one, other] = [await commands.plan(command), await commands.plan(command)];
    const first = commands.run(one, new AbortController().signal);
    expect(await run(other)).toEqual(ok({ kind: 'aborted', reason: 'planChanged' }));
    expect(await first).toMatchObject(ok({ kind: 'verified' }));
    expect(sent()).toHaveLength(1);
  });

  it('is not sent if the leader has stopped responding', async () => {
    const { commands, clock, cluster, run, sent } = await session();
    const plan = await commands.plan(command);
    nodeOf(cluster, 'n1').up = false;
    await clock.advance(4000);
    expect(await run(plan)).toEqual({ ok: true, value: { kind: 'aborted', reason: 'leaderSilent' } });
    expect(sent()).toEqual([]);
  });

  it('waits for a leader that missed one poll', async () => {
    const { commands, clock, cluster, run, sent } = await session();
    const plan = await commands.plan(command);
    nodeOf(cluster, 'n1').up = false;
    clock.after(2500, () => {
      nodeOf(cluster, 'n1').up = true;
    });
    expect(await run(plan)).toMatchObject({ ok: true, value: { kind: 'verified' } });
    expect(sent()).toHaveLength(1);
  });

  it('is not sent once cancelled', async () => {
    const { commands, run, sent } = await session();
    const controller = new AbortController();
    controller.abort();
    expect(await run(await commands.plan(command), controller.signal)).toMatchObject({ ok: false });
    expect(sent()).toEqual([]);
  });
});
