import { expect, it } from 'vitest';
import { aCluster, at } from '../../../../testing/builders';
import { Replay } from '../../../../testing/replay';
import { ledBy, ListedReplay } from '../../../../testing/listed-account';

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
