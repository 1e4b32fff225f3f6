import { expect, it } from 'vitest';
import { Watch } from '#testing/rule-table.ts';
import { work } from '#testing/work-states.ts';

it('is raised within seconds while a stopped run holds a stream, and ends when it no longer does', () => {
  const watch = new Watch().keep(work({}), 2000);
  const { key } = [...watch.replay.model.streams.values()].find(({ name }) => name === 'S')!;
  watch.keep(work({ sources: { heldStreams: [key] } }), 10_000);
  expect(watch.find('runStopped')).toMatchObject({ severity: 'P1', subjects: [{ stream: key }] });
  expect(watch.keep(work({}), 120_000).find('runStopped')).toBeUndefined();
});
