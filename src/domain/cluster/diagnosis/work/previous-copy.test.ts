import { expect, it } from 'vitest';
import { Watch } from '#testing/rule-table.ts';
import { work } from '#testing/work-states.ts';
import { closedSubject } from '#domain/base/closed-subject.ts';
import { replacedByKey } from '#domain/cluster/model/previous-copy.ts';

/** A full work queue that nobody consumes, which raises several findings. */
function findingsAbout(subject: string) {
  const other = { metadata: { [replacedByKey]: 'NEW' } };
  const config = { subjects: [subject], retention: 'workqueue', discard: 'new', maxMessages: 10, other } as const;
  const { replay } = new Watch().keep(work({ S: { config, state: { messages: 10, lastSeq: 10 } } }), 400_000);
  return [...replay.findings, ...replay.advice]
    .filter(({ subjects }) => subjects.some(({ name }) => name.endsWith(' / S')))
    .map(({ code }) => code);
}

it('the previous copy of a converted stream raises no finding, unless a person opens it again', () => {
  expect(findingsAbout(closedSubject('run'))).toEqual([]);
  expect(findingsAbout('orders.>')).toContain('workQueueNoConsumer');
});
