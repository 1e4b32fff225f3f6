import { expect, it, onTestFinished, vi } from 'vitest';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { advanceIncidents, type Incidents } from '#domain/cluster/diagnosis/incident-board.ts';
import type { EngineStatus } from '#engine/protocol.ts';
import { memoryAuditStore } from '#engine/storage/audit-store.ts';
import { systemClock } from '#engine/system-clock.ts';
import { aCluster, at } from '#testing/builders.ts';
import { Watch } from '#testing/rule-table.ts';
import { terminalOf } from '#service/terminal.ts';
import { withActionLog } from './action-log.ts';
import { ConnectionLog } from './connection-log.ts';
import { IncidentLogger } from './incident-logger.ts';
import type { LogFormat } from './log-line.ts';
import { serviceLog } from './service-log.ts';

const time = '2026-01-02T03:04:05.000Z';

function setUp(format: LogFormat = 'text') {
  vi.useFakeTimers({ now: Date.parse(time) });
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const print = (line: string) => void lines.push(line);
  return { lines, log: serviceLog(format, { say: print, warn: print, explain: vi.fn() }, systemClock()) };
}

it('writes one line with time, level and person, and leaves the lines of the start as they are', () => {
  const { lines, log } = setUp();
  log.say('Conclave is ready', { event: 'start' });
  terminalOf('eu', log).warn('One\ntwo\u2028three', { person: 'Ann "B"', client: undefined });
  expect(lines).toEqual(['Conclave is ready', `${time} WARN [eu] One two three person="Ann \\"B\\""`]);
});

it('writes everything as JSON if asked to', () => {
  const { lines, log } = setUp('json');
  terminalOf('eu', log).explain({ problem: 'One.', next: 'Two.' }, { event: 'start' });
  expect(JSON.parse(lines.join())).toEqual({
    time,
    level: 'error',
    message: 'One.\nTwo.',
    context: 'eu',
    event: 'start',
  });
});

it('logs a repeated refusal once a minute, and counts what a flood leaves out', () => {
  const { lines, log } = setUp();
  for (let n = 0; n < 500; n += 1) log.warn(`Refused ${n % 250}`, { event: 'refusal' });
  expect(lines).toHaveLength(100);
  vi.advanceTimersByTime(60_000);
  log.warn('Refused 0', { event: 'refusal' });
  expect(lines.slice(100).join()).toMatch(/omitted=150.*Refused 0/);
});

it('logs an outage, each of its causes once, and its end', () => {
  const { lines, log } = setUp();
  const connection = new ConnectionLog(log, ({ code }) => ({ problem: code, next: 'Check.' }));
  [null, 'unreachable', 'unreachable', 'wrongPassword', null, null].forEach((code, step) => {
    const status = { identity: {}, link: code ? 'reconnecting' : 'live', connectedTo: 'n1', problem: code && { code } };
    connection.observe(status as EngineStatus, at(step * 10_000));
  });
  const expected = [
    'WARN Lost the connection to n1.',
    'ERROR unreachable Check.',
    'ERROR wrongPassword Check.',
    'INFO Reconnected to n1 after 30 s.',
  ];
  expect(lines).toEqual(expected.map((line) => `${time} ${line} event=connection`));
});

it('logs a lost quorum within the incident of a server, and the end', () => {
  const { lines, log } = setUp();
  const three = aCluster().withServers('n1', 'n2', 'n3');
  const [watch, logger] = [new Watch(), new IncidentLogger(log)];
  let incidents: Incidents = new Map();
  for (const cluster of [three, three.kill('n3'), three.kill('n3').kill('n2'), three, three]) {
    const { findings, model } = watch.keep(cluster, 60_000).replay;
    incidents = advanceIncidents(incidents, findings, model);
    logger.observe(incidents);
  }
  expect(lines.filter((line) => line.includes('WARN n3 is not responding'))).toHaveLength(1);
  expect(lines.join()).toMatch(/ERROR The meta group has lost quorum.*INFO Resolved: n3 is not responding/);
});

it('logs an action once for its request and once for its end, without the key', async () => {
  const { lines, log } = setUp();
  const store = withActionLog(memoryAuditStore(), log, systemClock());
  const asked = {
    id: '1',
    actor: { person: 'ann' },
    command: { kind: 'keyPut', stream: '\nAPP\nKV_b', item: 'salary' },
    end: null,
  };
  const ended = { ...asked, end: { outcome: { kind: 'failed', code: 10_071, description: 'salary' } } };
  for (const entry of [asked, asked, ended, ended]) await store.put('C', entry as AuditEntry);
  const facts = 'event=action person=ann account=APP action=keyPut';
  expect(lines).toEqual([
    `${time} INFO Requested: keyPut KV_b. ${facts} id=1`,
    `${time} WARN Ended: keyPut KV_b. ${facts} outcome=failed code=10071 id=1`,
  ]);
});
