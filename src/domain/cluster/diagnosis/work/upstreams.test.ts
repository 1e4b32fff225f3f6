import { expect, it } from 'vitest';
import { Watch } from '#testing/rule-table.ts';
import { link, work, worker } from '#testing/work-states.ts';

/** `heartbeat`: of the durable consumer in seconds, if it can be seen. */
function watch(heartbeat: number | null, active: (elapsed: number) => number) {
  const config = { mirrorOf: 'UP', other: { mirror: { name: 'UP', consumer: { name: 'worker' } } } };
  const consumers = heartbeat === null ? [] : [worker({}, { other: { idle_heartbeat: heartbeat * 1e9 } })];
  const state = work((_, elapsed) => ({ S: { config, mirror: link({ active: active(elapsed) }) }, UP: { consumers } }));
  return new Watch().keep(state, 230_000);
}

it.each([60, null])('an idle mirror with slow heartbeats (%s) is well, until three are missed', (heartbeat) => {
  const idle = watch(heartbeat, (elapsed) => elapsed % 60_000);
  expect(idle.find('streamStalled')).toBeUndefined();
  expect(idle.replay.model.summary.mark).toBe('ok');
  expect(watch(heartbeat, (elapsed) => elapsed).find('streamStalled')).toBeDefined();
});

it('a durable consumer with fast heartbeats is held to them', () => {
  expect(watch(1, (elapsed) => elapsed % 60_000).find('streamStalled')).toBeDefined();
});
