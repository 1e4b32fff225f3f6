import { expect, it } from 'vitest';
import { subjectRefusal } from './publish-subject.ts';

it.each([
  '$JS.API.INFO',
  '$JS.hub.API.INFO',
  'APP.$JS.API.INFO',
  '$JS.ACK.x',
  '$JS.EVENT.x',
  '$JSC.x',
  '$NRG.x',
  '$SYS.REQ.USER.INFO',
  '$MQTT.x',
  'imported.STREAM.LEADER.x',
  'imported.CONSUMER.MSG.x',
  'imported.META.LEADER.x',
])('%s is refused, even for a stream that listens on it', (subject) => {
  expect(subjectRefusal(['>'], subject)).toBe('serverSubject');
});

it.each(['orders.new', '$KV.a.b', 'a.$JSON', 'video.stream.delete.7', 'UPSTREAM.CREATE.x', 'STREAM.CREATED.x'])(
  '%s is allowed for a stream that listens on it, and for no other',
  (subject) => {
    expect(subjectRefusal(['>'], subject)).toBeNull();
    expect(subjectRefusal(['other'], subject)).toBe('foreignSubject');
    expect(subjectRefusal([], subject)).toBe('foreignSubject');
  },
);
