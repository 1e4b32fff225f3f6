import { describe, expect, it } from 'vitest';
import { aCluster, at, live, type TestCluster } from '#testing/builders.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { domainName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import { rescueChecks, type Command } from '#domain/actions/commands/command.ts';
import { changesPeers, planCommand, verdictOf } from './actions.ts';
import { rescueAfter } from './meta-rescue.ts';

const five = aCluster().withServers('n1', 'n2', 'n3', 'n4', 'n5');
const two = five.kill('n3', 'n4', 'n5').withMetaLeader(null);
const rescue = (checks: Extract<Command, { kind: 'metaRescue' }>['checks'] = rescueChecks): Command => ({
  kind: 'metaRescue',
  domain: domainName(''),
  checks,
});
const late = rescueAfter + 20_000;
/** Quorum is lost at 100 ms and still lost at `ms`. */
function planAt(ms: number, command = rescue(), now: TestCluster = two) {
  const replay = new Replay();
  replay.then(50, five.poll(0));
  replay.then(200, two.poll(100));
  return planCommand(replay.then(ms + 50, now.poll(ms)), command, {
    readOnly: false,
    now: at(ms + 50),
    maxAge: defaultMaxAge,
    apiPrefix: () => null,
  });
}
const refused = (reason: string) => ({ kind: 'refused', reason });

describe('a meta group rescue', () => {
  it('is permitted after ten minutes without a leader, with all checks confirmed', () => {
    expect(planAt(late)).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: null, members: ['n1', 'n2'] },
      effect: {
        kind: 'quorumLowers',
        cluster: 'C1',
        survivors: ['n1', 'n2'],
        missing: ['n3', 'n4', 'n5'],
        before: { of: 5, need: 3 },
        need: 2,
      },
      request: { subject: ['$JS', 'API', 'META', 'RESCUE'], body: '{"quorum_needed":2}' },
      cli: 'nats server cluster rescue',
      olderCli: `nats request '$JS.API.META.RESCUE' '{"quorum_needed":2}' --replies=0`,
    });
    expect(changesPeers(rescue())).toBe(true);
  });

  it('is refused earlier, and until all manual checks are confirmed', () => {
    expect(planAt(rescueAfter - 10_000).permit).toEqual(refused('tooSoon'));
    expect(planAt(late, rescue(['off', 'stayOff'])).permit).toEqual(refused('notFenced'));
  });

  it('is refused when there is a leader or an election can still succeed', () => {
    expect(planAt(late, rescue(), five).permit).toEqual(refused('hasLeader'));
    const three = five.kill('n4', 'n5').withMetaLeader(null);
    expect(planAt(late, rescue(), three).permit).toEqual(refused('quorumThere'));
  });

  it('is refused right after there was a leader, however long ago an earlier one died', () => {
    const context = { readOnly: false, maxAge: defaultMaxAge, apiPrefix: () => null };
    const led = five.kill('n1').withMetaLeader('n2');
    const replay = new Replay();
    replay.then(50, five.poll(0));
    replay.then(late, led.poll(late - 50));
    const stepped = replay.then(late + 2_000, led.withMetaLeader(null).poll(late + 1_950));
    expect(planCommand(stepped, rescue(), { ...context, now: at(late + 2_000) }).permit).toEqual(
      refused('quorumThere'),
    );
    const off: Observation = { kind: 'link', at: at(late + 3_000), link: 'reconnecting' };
    replay.then(late + 3_000, [off]);
    const left = led
      .kill('n4', 'n5')
      .withMetaLeader(null)
      .poll(late + 30_000);
    const lost = replay.then(late + 30_050, [live(late + 29_000)], left);
    expect(planCommand(lost, rescue(), { ...context, now: at(late + 30_050) }).permit).toEqual(refused('tooSoon'));
  });

  it('counts the votes of empty peers when a majority responds but there is no leader for ten minutes', () => {
    const replay = new Replay();
    replay.then(50, five.poll(0));
    const three = five.kill('n4', 'n5').withMetaLeader(null);
    replay.then(200, three.poll(100));
    const plan = planCommand(replay.then(late + 50, three.poll(late)), rescue(), {
      readOnly: false,
      now: at(late + 50),
      maxAge: defaultMaxAge,
      apiPrefix: () => null,
    });
    expect(plan).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { members: ['n1', 'n2', 'n3'] },
      effect: { before: { of: 5, need: 3 }, need: 3 },
      request: { body: '{"quorum_needed":3}' },
    });
  });

  it('is refused below 2.15', () => {
    const old = two.changeServer('n2', { version: '2.14.3' });
    expect(planAt(late, rescue(), old).permit).toEqual(refused('versionTooOld'));
  });

  it('is done when one of the survivors is leader', () => {
    const plan = planAt(late);
    const read = (cluster: TestCluster) => verdictOf(modelOf(cluster.poll(late), late + 50), plan);
    expect(read(two)).toEqual({ kind: 'open', reason: 'leaderless' });
    expect(read(two.withMembers(['n1', 'n2']).withMetaLeader('n2'))).toEqual({
      kind: 'done',
      result: { kind: 'leads', leader: 'n2' },
    });
  });
});
