import * as v from 'valibot';
import { expect, it } from 'vitest';
import { domainName } from '#domain/base/ids.ts';
import { accountCodes } from '#domain/cluster/diagnosis/accounts/codes.ts';
import { conclaveCodes } from '#domain/cluster/diagnosis/conclave/codes.ts';
import { expectedCodes } from '#domain/cluster/diagnosis/expected/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { FindingLog, titleValues } from '#domain/cluster/diagnosis/finding-log.ts';
import { findingRecords } from '#domain/cluster/diagnosis/finding-record.ts';
import { metaCodes } from '#domain/cluster/diagnosis/meta/codes.ts';
import { readinessItems } from '#domain/cluster/diagnosis/report/items.ts';
import { assessReadiness, type ReadinessInput } from '#domain/cluster/diagnosis/report/readiness.ts';
import { replicaCodes } from '#domain/cluster/diagnosis/replicas/codes.ts';
import { serverCodes } from '#domain/cluster/diagnosis/servers/codes.ts';
import { metaSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { workCodes } from '#domain/cluster/diagnosis/work/codes.ts';
import { aCluster, at } from '#testing/builders.ts';
import { aConsumer, aFinding } from '#testing/incidents.ts';
import { englishTranslator } from '#text/english.ts';
import { Replay } from '#testing/replay.ts';
import { english } from '#text/catalogues/catalogues.ts';
import { sourcesOf } from '#testing/rule-sources.ts';
import { buildReport } from './build-report.ts';
import { reportDocument } from './report-document.ts';
import { reportFile } from './report-file.ts';

const t = englishTranslator();
const codes = [serverCodes, metaCodes, replicaCodes, workCodes, expectedCodes, accountCodes, conclaveCodes].flat();
const catalogues = JSON.stringify(Object.entries(english).filter(([name]) => name.startsWith('findings-')));
const placeholdersIn = (text: string) =>
  [...new Set(text.match(/(?<=\{\{)\w+/g))].filter((name) => !/^(subject|count|theAccount)$/i.test(name));
const markup = 'acme<script>"&';
const healthy = aCluster()
  .withServers('acme1', 'acme2', 'acme3')
  .withStream(markup, ['acme1', 'acme2', 'acme3'], { account: 'ACME', config: true });

function reportOf(
  { cluster = healthy, findings = [] as Finding[], suspected = [] as Finding[], replaces = false },
  given: Partial<ReadinessInput> = {},
) {
  const replay = new Replay();
  const model = replay.then(2100, healthy.poll(0), cluster.poll(2000));
  const readiness = assessReadiness({
    ...sourcesOf(model, replay.facts),
    diagnosis: { findings, suspected, hasJudged: true, allSubjects: () => null },
    since: at(-3_600_000),
    level: 'system',
    isTenant: false,
    hasExpectedList: false,
    attempt: 'refused',
    ...given,
  });
  const log = new FindingLog();
  log.observe(findings, () => findings[0]!.subjects);
  const rows = {
    servers: [...model.servers.values()],
    streams: [...model.streams.values()],
    incidents: [...findingRecords(log.spells, {}).values()],
  };
  const report = v.parse(reportDocument, buildReport(t, { cluster: { name: markup }, readiness, ...rows }, replaces));
  return { report, states: Object.fromEntries(readiness.items.map(({ id, gap, state }) => [id, gap ?? state])) };
}

const stalled = aFinding({ code: 'consumerStalled', subjects: [aConsumer(markup, 'acme-worker')] });

it('has an item for every finding', () => {
  expect(readinessItems.flatMap((item) => item.codes).sort()).toEqual(codes.toSorted());
});

it('has the values for the title of every past finding', () => {
  expect(titleValues).toEqual(
    expect.arrayContaining(placeholdersIn(catalogues.match(/"(title\w*|rejecting\w*)":"[^"]*/g)!.join())),
  );
});

it('passes only what it could check', () => {
  expect(reportOf({}).states).toMatchObject({
    anonymous: 'passed',
    consumers: 'passed',
    meta: 'passed',
    tls: 'notRead',
  });
  expect(reportOf({}, { since: at(0), level: 'account', attempt: 'unclear' }).states).toMatchObject({
    anonymous: 'unclearAttempt',
    consumers: 'tooSoon',
    meta: 'needsCluster',
  });
  expect(reportOf({ cluster: healthy.kill('acme1', 'acme2') }).states).toMatchObject({
    storage: 'serverMissing',
    design: 'streamsUnknown',
  });
  expect(reportOf({ suspected: [stalled] }).states['consumers']).toBe('suspected');
});

it('says when the result of a check that needs watching is due', () => {
  const noteAfter = (watched: number) =>
    reportOf({}, { since: at(2100 - watched) }).report.items.find(({ id }) => id === 'stability')!.note;
  expect(noteAfter(180_000)).toBe(
    'Nothing found so far. The result is due in 7 min, when Conclave has watched for 10 min.',
  );
  expect(noteAfter(580_000)).toContain('due in 20 s');
});

it('words every item as a requirement, which cannot be taken for the result', () => {
  const titles = reportOf({ findings: [stalled] }).report.items.map(({ title }) => title);
  expect(titles).toContain('Consumers should make progress');
  expect(titles.filter((title) => !title.includes(' should '))).toEqual([]);
});

it('fails an item for a finding, unless that is intended', () => {
  expect(reportOf({ findings: [stalled] }).states['consumers']).toBe('failed');
  expect(reportOf({ findings: [{ ...stalled, intent: 'x' }] }).states['consumers']).toBe('passed');
});

it('tells a tenant nothing of the servers’ set-up', () => {
  const { states } = reportOf({}, { isTenant: true, attempt: 'accepted' });
  expect(['anonymous', 'tls', 'storage', 'conclave', 'consumers'].filter((id) => id in states)).toEqual(['consumers']);
});

it.each([[markup], [[markup]], [{ text: markup }]])(
  'replaces or escapes %j in the evidence of every finding',
  (value) => {
    const names = placeholdersIn(catalogues).filter(
      (name) => !/^(version|newest|fixed|setting|fields|blocks)$/.test(name),
    );
    const findings = codes.map((code) => ({
      ...stalled,
      ...(code.startsWith('meta') && { subjects: [metaSubject(domainName(markup))] as const }),
      code,
      values: Object.fromEntries(names.map((name) => [name, value])),
    }));
    const html = reportFile(t, reportOf({ findings }).report, 'html');
    expect(html).toContain('acme&#60;script&#62;');
    expect(html).not.toContain('<script');
    expect(reportFile(t, reportOf({ findings, replaces: true }).report, 'json')).not.toMatch(/acme/i);
  },
);

it('leaves out what may be a secret even with the names', () => {
  const values = { user: 'hunter2', users: ['hunter2'], changes: { text: 'metadata: hunter2' } };
  const findings = (['signInsRefused', 'signInsFailing', 'assetDiffers'] as const).map((code) => ({
    ...stalled,
    code,
    values,
  }));
  expect(JSON.stringify(reportOf({ findings }).report)).not.toContain('hunter2');
});
