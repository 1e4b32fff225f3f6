import { expect, test } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { Reports } from './reports.ts';

const at = localMs(1_000_000);
const cluster = { key: 'C1', name: 'C1' };
const reports = new Reports({ url: () => 'http://127.0.0.1:1', tag: { id: 'prod', label: null }, targetName: 'prod' });
const finding: Finding = {
  ...{ id: 'one', code: 'signInsFailing', severity: 'P1', subjects: [{ kind: 'cluster', name: 'C1' }], count: 1 },
  ...{ causedBy: [], values: { refused: 60, users: [], addresses: [] }, firstSeen: at, lastSeen: at, phase: 'open' },
};
const incident: Incident = {
  id: 'one',
  severity: 'P1',
  findings: [finding],
  since: at,
  phase: 'open',
  resolvedAt: null,
  triage: null,
};

test('a report says who has acknowledged its incident', () => {
  const triage = { kind: 'acknowledged', by: 'Ann', at, severity: 'P1', count: 1, critical: [] } as const;
  const { evidence } = reports.incident(incident, cluster);
  expect(reports.incident({ ...incident, triage }, cluster).evidence).toBe(`${evidence} Ann has acknowledged it.`);
});

test('a test message says who sent it', () => {
  expect(reports.test(at, cluster, 'Ann').evidence).toMatch(/^Ann sent it/);
});
