import { expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { ledBy, ListedReplay } from '#testing/listed-account.ts';
import { accountId } from '#domain/base/ids.ts';

it('raises apiUnavailable only after longer than an election, and clears it', () => {
  const replay = new ListedReplay();
  replay.poll(12, 'JetStream system temporarily unavailable');
  expect(replay.findings).toEqual([]);
  replay.poll(10, 'JetStream system temporarily unavailable');
  expect(replay.findings).toMatchObject([{ code: 'apiUnavailable', severity: 'P1' }]);
  replay.poll(20, { S: ledBy('n1') });
  expect(replay.findings).toEqual([]);
});

it('raises accessLost for a user who once saw the whole cluster', () => {
  const replay = new ListedReplay();
  replay.sources = { demotedUser: 'admin' };
  replay.poll(2, {});
  expect(replay.findings).toMatchObject([{ code: 'accessLost', severity: 'P1' }]);
});

it('raises portsUnread, and no more, for a server that only its monitoring port hides', () => {
  const replay = new Replay();
  const three = aCluster().withServer('n1').withServer('n2').withServer('n3');
  const unread = three.kill('n3').withMetaRow('n3', { active: 300, current: true });
  for (let ms = 0; ms < 30_000; ms += 2000) replay.then(ms + 100, [{ kind: 'ports', at: at(0) }], unread.poll(ms));
  expect(replay.findings).toMatchObject([{ code: 'portsUnread' }]);
  expect(replay.model.summary).toMatchObject({ mark: 'unknown', unresponsive: [] });
});

it('raises consumersUnread while an account is too large, and clears it', () => {
  const replay = new Replay();
  const cluster = aCluster().withServer('n1').withStream('S', ['n1'], { consumerCount: 60_000 });
  const foundAfter = (from: number, isOversize: boolean) => {
    const oversize = { kind: 'oversize', at: at(from), account: accountId('APP'), isOversize } as const;
    for (let ms = from; ms < from + 90_000; ms += 2000) replay.then(ms + 100, [oversize], cluster.poll(ms));
    return replay.findings.filter(({ code }) => code === 'consumersUnread');
  };
  expect(foundAfter(0, true)).toMatchObject([{ values: { consumers: 60_000, accounts: ['APP'] } }]);
  expect(foundAfter(90_000, false)).toEqual([]);
});
