import { beforeAll, expect, it } from 'vitest';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { findingLine } from '#text/findings/finding-line.ts';
import { inEnglish } from '#ui/translate.ts';
import { incidentTrees } from './incident-tree.ts';

beforeAll(loadEnglishMessages);

function finding(code: Finding['code'], kind: string, names: readonly string[], values = {}): Finding {
  const subjects = names.map((name) => ({ kind, name }));
  const severity = code === 'streamReduced' ? 'P2' : 'P1';
  const id = `${code} ${names.join()}`;
  return { id, code, severity, subjects, count: names.length, values, phase: 'open' } as unknown as Finding;
}
const incident = (...findings: readonly Finding[]) => ({ id: findings[0]!.id, findings }) as unknown as Incident;
const down = (name: string) => finding('serverSilent', 'server', [name]);
function text(one: Finding): string {
  const { name, predicate, figure, note } = findingLine(inEnglish, one);
  return [name, predicate, figure, note].filter(Boolean).join(' | ');
}

it('lists what follows from two causes once, below both, and sums up what is alike', () => {
  const stopped = finding('streamNoQuorum', 'stream', ['APP / PRICES'], { have: 1, of: 3 });
  const trees = incidentTrees([
    incident(down('n3'), finding('streamReduced', 'stream', ['APP / A', 'APP / B']), stopped),
    incident(finding('consumerBehind', 'consumer', ['APP / ORDERS / packing'], { unprocessed: 7120, max: 1000 })),
    incident(down('n4'), stopped, finding('streamReduced', 'stream', ['APP / C'])),
  ]);
  expect(
    trees.map(({ causes, consequences }) => [
      ...causes.map(({ findings }) => text(findings[0])),
      ...consequences.map((one) => `- ${text(one.finding)}`),
    ]),
  ).toEqual([
    [
      'n3 | is not responding | No shutdown was announced.',
      'n4 | is not responding | No shutdown was announced.',
      '- PRICES | has lost quorum | 1 of 3 up | APP',
      '- 3 streams | are under-replicated | A, B, C',
    ],
    ['packing | is falling behind | 7,120 unprocessed | APP / ORDERS'],
  ]);
});

it('begins with the name whatever the title begins with', () => {
  expect(text(finding('metaOneShort', 'meta', [''], { have: 3, of: 5 }))).toBe(
    'Meta group | has no fault tolerance left | 3 of 5 up',
  );
  expect(text(finding('accountConnections', 'account', ['APP'], { share: { share: 0.9 }, used: 9, limit: 10 }))).toBe(
    'APP | uses 90% of its connections | 9 of 10',
  );
  expect(text(finding('jetStreamDisabled', 'server', ['n1']))).toMatch(/^n1 \| JetStream is disabled on a server/);
});
