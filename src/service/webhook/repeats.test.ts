import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { messageOf } from './message.ts';
import { endsAfter, repeatsOf } from './repeats.ts';
import { Reports } from './reports.ts';

it('repeats an end five times', () => {
  const origin = { url: () => 'http://console.test', tag: { id: 'prod', label: null }, targetName: 'prod' };
  const report = new Reports(origin).noSession(at(0), null);
  const end = { ...messageOf('a', 'resolved', report), end: report.start };
  let ends = endsAfter(messageOf('a', 'firing', report), []);
  for (let times = 0; times < 5; times += 1) {
    ends = endsAfter(end, ends);
    expect(repeatsOf([], ends)).toEqual([end]);
  }
  expect(endsAfter(end, ends)).toEqual([]);
});
