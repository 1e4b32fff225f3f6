import { expect, it } from 'vitest';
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
