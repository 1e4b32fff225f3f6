import { expect, it } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import { isWholeTrace, tenantTrace, type TraceEvent, type TraceReport } from './trace.ts';
import { traceTree, type TraceStop } from './trace-tree.ts';

const blank = { kind: 0, name: '', account: '', subject: '', queue: '', hop: '', error: '', isUnwanted: false };
const event = (type: TraceEvent['type'], rest: Partial<TraceEvent> = {}): TraceEvent => ({ ...blank, type, ...rest });
const link = (hop: string, rest: Partial<TraceEvent> = {}) => event('eg', { kind: 1, hop, ...rest });

function report(server: string, hop: string, events: readonly TraceEvent[], account = 'APP'): TraceReport {
  return { server, cluster: '', hop, events: [event('in', { account }), ...events] };
}

const first = report('a', '', [link('1'), event('eg', { name: 'worker' }), event('eg', { name: 'worker' })]);
const second = report('b', '1', [link('1.1', { kind: 4 })]);
const third = report('c', '1.1', [event('js', { name: 'ORDERS' }), event('js', { name: 'IDLE', isUnwanted: true })]);

const outline = ({ report: { server }, steps }: TraceStop): unknown[] => [
  server,
  ...steps.map(({ kind, count, next }) => [kind, next === null ? count : next === 'missing' ? next : outline(next)]),
];

it('joins reports by their hops, in whatever order they came', () => {
  const tree = traceTree([third, first, second]);
  expect(tree.roots.map(outline)).toEqual([
    ['a', ['client', 2], ['route', ['b', ['leaf', ['c', ['stream', 1], ['stream', 1]]]]]],
  ]);
  expect(tree).toMatchObject({ isWhole: true, streams: 1, subscribers: 2, hasError: false, hasImport: false });
});

it('is partial without a report, and still draws those behind it', () => {
  const tree = traceTree([first, third]);
  expect(tree.isWhole).toBe(false);
  expect(tree.roots.map(outline)).toEqual([
    ['a', ['client', 2], ['route', 'missing']],
    ['c', ['stream', 1], ['stream', 1]],
  ]);
  expect([[], [third], [second, third]].map(isWholeTrace)).toEqual([false, false, false]);
});

it('awaits no report from where the message was not sent', () => {
  expect(traceTree([report('a', '', [link('1', { error: 'denied' })])])).toMatchObject({
    isWhole: true,
    hasError: true,
  });
});

it('ends although a report leads to itself', () => {
  expect(traceTree([report('a', '1', [link('1')])]).roots.map(outline)).toEqual([['a', ['route', 'missing']]]);
});

it('shows a tenant nothing that names another account or what is in it', () => {
  const foreign = { account: 'foreign', name: 'foreign', subject: 'foreign', queue: 'foreign' };
  const own = [event('js', { name: 'OWN' }), event('eg', { name: 'own client' })];
  const reports = [
    report('a', '', [...own, event('se', foreign), event('eg', foreign), event('js', { name: 'foreign' }), link('1')]),
    report(
      'b',
      '1',
      [event('eg', { ...foreign, account: '' }), event('js', { name: 'OWN', subject: 'foreign' })],
      'foreign',
    ),
  ];
  const shown = tenantTrace(reports, accountId('APP'), ['OWN']);
  expect(JSON.stringify(shown)).not.toContain('foreign');
  expect(shown[0]?.events).toEqual(expect.arrayContaining(own));
  expect(isWholeTrace(shown)).toBe(true);
});
