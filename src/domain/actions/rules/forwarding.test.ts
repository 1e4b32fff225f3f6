import { expect, it } from 'vitest';
import { forwardsToServers } from './forwarding.ts';

it.each([
  [{ republish: { dest: '$JS.a' } }, true],
  [{ Republish: { Dest: '$SYS.a' } }, true],
  [{ republish: { dest: '{{split(1,-)}}' } }, true],
  [{ deliver_subject: '$JS.a' }, true],
  [{ republish: { dest: 'copies.{{split(1,-)}}' } }, false],
  [{ subjects: ['$JS.EVENT.>'], deliver_subject: '$MQTT.sub.a' }, false],
])('%j is refused: %s, unless it is set already', (config, isRefused) => {
  const body = JSON.stringify(config);
  expect(forwardsToServers({ body, present: null })).toBe(isRefused);
  expect(forwardsToServers({ body, present: body })).toBe(false);
});
