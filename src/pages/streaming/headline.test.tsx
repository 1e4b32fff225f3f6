// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import type { StreamingSystem, UnservedReason } from '#domain/streaming/system/system.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { member, picture } from '#testing/streaming-pictures.ts';
import { Headline } from './headline.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

const since = localMs(Date.now());
const unserved = (reason: UnservedReason) => ({ kind: 'unserved', reason, since }) as const;
const alone = (name: string, role: 'active' | 'gone') => member(name, role, { group: null, activeSince: null });
const partition = (name: string, pattern: string, isServed = true) => ({ member: name, patterns: [pattern], isServed });

function show(more: Partial<StreamingSystem>, isStale = false) {
  render(<Headline system={picture(more)} isStale={isStale} />);
  return {
    tone: screen.getByTestId('streaming-headline').dataset['tone'],
    text: screen.getByRole('status').textContent,
  };
}

it.each<readonly [string, Partial<StreamingSystem>, string, RegExp]>([
  ['a healthy group', {}, 'ok', /^stan-1 has been active since [\d :-]+stan-2 is on standby\.$/],
  ['a standalone server', { members: [alone('one', 'active')] }, 'ok', /^one is serving clients$/],
  [
    'a group that has lost its standby',
    { members: [member('stan-1', 'gone'), member('stan-2', 'active')] },
    'warn',
    /stan-2 has been active.*stan-1 has stopped.*No standby/,
  ],
  [
    'a frozen server with a standby',
    { service: unserved('activeFrozen'), members: [member('stan-1', 'frozen'), member('stan-2', 'standby')] },
    'crit',
    /not served: stan-1 is not responding.*holds the lock.*End that process/,
  ],
  [
    'a frozen server without one',
    { service: unserved('activeFrozen'), members: [member('stan-1', 'frozen')] },
    'crit',
    /stan-1 is not responding.*Restart it/,
  ],
  ['only standbys', { service: unserved('onlyStandbys') }, 'crit', /only standbys.*check their logs/],
  ['no servers', { service: unserved('noServers') }, 'crit', /No streaming server.*Start the servers/],
  [
    'a wrong cluster id',
    { service: unserved('wrongClusterId'), clusterId: 'prdo', seenClusterIds: ['prod', 'test'] },
    'crit',
    /cluster ID prdo.*IDs prod and test/,
  ],
  [
    'several cluster ids',
    { service: { kind: 'unknown', since }, clusterId: null, seenClusterIds: ['prod', 'test'] },
    'unknown',
    /several cluster IDs: prod and test/,
  ],
  ['no connection', { service: { kind: 'unknown', since }, link: 'refused' }, 'unknown', /has no connection/],
  [
    'two active servers',
    { service: { kind: 'twoActive', members: ['stan-1', 'stan-2'], since } },
    'crit',
    /^stan-1 and stan-2 are active at the same time.*Stop all but one/,
  ],
  [
    'a partition without its server',
    {
      members: [alone('one', 'active'), alone('two', 'gone')],
      partitions: [partition('one', 'a.>'), partition('two', 'b.>', false)],
    },
    'crit',
    /No server is serving b\.>.*two has stopped/,
  ],
  [
    'partitions that overlap',
    {
      members: [alone('one', 'active'), alone('two', 'active')],
      partitions: [partition('one', 'a.*.c'), partition('two', 'a.b.*')],
    },
    'warn',
    /one and two both take channels such as a\.b\.c/,
  ],
])('explains %s', (_, system, tone, text) => {
  const shown = show(system);
  expect(shown.text).toMatch(text);
  expect(shown.tone).toBe(tone);
});

it('never shows an old picture as healthy', () => {
  const shown = show({ at: localMs(Date.now() - 180_000) }, true);
  expect(shown.text).toMatch(/^Last known: stan-1/);
  expect(shown.tone).toBe('unknown');
  expect(screen.getByText('3 min ago')).toBeDefined();
});
