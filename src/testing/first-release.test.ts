import { describe, expect, it } from 'vitest';
import { openBackup, readBackup } from '#commands/backups/backup-file.ts';
import { ArchiveCheck } from '#domain/backups/archive-check.ts';
import { auditLines } from '#domain/actions/audit/entry.ts';
import { auditRecord } from '#domain/actions/audit/record.ts';
import { localMs } from '#domain/base/time.ts';
import { assemble } from '#domain/cluster/assembly/assemble.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import { placementCsv } from '#domain/cluster/placement/csv.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import { readDrafts } from '#domain/config/form/draft.ts';
import { importConfig } from '#domain/config/form/import-config.ts';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import { keyValueFields, objectFields } from '#domain/config/stream/buckets.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { commandMessageKey, commandTargetPath, describeOutcome } from '#widgets/command-text.ts';
import { releasedAuditLog, releasedFile, releasedInventory, releasedLines, releasedText } from './first-release.ts';
import { englishTranslator } from './messages.ts';
import { fold, Replay } from './replay.ts';
import { replay } from './replay-recording.ts';

const beyond = 9_007_199_254_740_993n;
const parsed = (line: string): object => JSON.parse(line) as object;

describe('the audit log of the first release', () => {
  it('has a text for every action and its outcome', async () => {
    const t = await englishTranslator();
    // A missing text shows up as its key, such as `refused.noLeader`.
    const isKey = /\b(done|verified|notVerified|refused)\.\w|\{\{/;
    for (const { command, end } of releasedAuditLog) {
      expect(t(`actions:done.${commandMessageKey(command)}`)).not.toMatch(isKey);
      if (!command.kind.startsWith('meta')) expect(commandTargetPath(command, (account) => account)).toMatch(/\w/);
      if (end === null) continue;
      const { text } = describeOutcome(t, end.outcome);
      expect(text, JSON.stringify(end.outcome)).toMatch(/^[A-Z].* /);
      expect(text).not.toMatch(isKey);
    }
  });

  it('is exported with all its original fields', () => {
    for (const line of releasedLines('changes.jsonl').map(parsed)) {
      const entries = releasedAuditLog.filter(({ id }) => 'id' in line && id === line.id);
      expect(parsed(auditLines(entries, 'C1'))).toMatchObject(line);
    }
  });

  it('is sent to an audit stream with all the fields of its original records', () => {
    for (const record of releasedLines('audit-records.jsonl').map(parsed)) {
      const { id, phase } = record as { readonly id: string; readonly phase: string };
      const entry = releasedAuditLog.find((one) => one.id === id)!;
      const reported = auditRecord(phase === 'intent' ? { ...entry, end: null } : entry, 'C1');
      expect(parsed(reported)).toMatchObject(record);
    }
  });
});

it('the inventory of the first release lists streams that no server reports, with their last known state', () => {
  const { model } = new Replay(releasedInventory);
  const names = [...model.streams.values()].map(({ name }) => name).sort();
  expect(names).toEqual(['EVENTS', 'FAR', 'JOBS', 'ONE', 'ORDERS', 'SHELF']);
  const far = [...model.streams.values()].find(({ name }) => name === 'FAR');
  expect(far?.state).toMatchObject({ messages: 1, lastSeq: beyond + 2n });
});

it('a recording of the first release replays to the same model', () => {
  const seen: Observation[] = [];
  expect(replay(releasedText('recording.jsonl'), (observations) => void seen.push(...observations))).toBe(0);
  const { at } = parsed(releasedLines('recording.jsonl').at(-1)!) as { readonly at: number };
  const { servers, streams, metas } = assemble(fold(seen), emptyInventory(), null, localMs(at));
  expect([...servers.values()].map(({ name, presence }) => `${name} ${presence.kind}`).sort()).toEqual(
    ['n1', 'n2', 'n3', 'n4', 'n5'].map((name) => `${name} answering`),
  );
  expect([...streams.values()].map(({ name, health }) => `${name} ${health}`).sort()).toEqual(
    ['AUDIT', 'JOBS', 'ONE', 'ORDERS', 'SHELF'].map((name) => `${name} healthy`),
  );
  expect([...metas.values()].map(({ leadership }) => leadership.kind)).toEqual(['led']);
});

it('a backup of the first release can be read in full', async () => {
  const files = [{ name: 'SHELF.tar', content: new Blob([releasedFile('backup.tar')]) }];
  expect(await readBackup({ files })).toMatchObject({
    value: { facts: { config: { name: 'SHELF', replicas: 3 }, holding: { messages: 3, consumers: 2 }, unknown: [] } },
  });
  const opened = await openBackup(files);
  if (!opened.ok) throw new Error(opened.error);
  const check = new ArchiveCheck();
  check.push(new Uint8Array(await opened.value.data.arrayBuffer()));
  expect(check.end()).toMatchObject({ ok: true, value: { messages: { count: 3 }, consumers: 2 } });
});

describe('a wizard draft of the first release', () => {
  const kept = Object.entries(parsed(releasedText('session-storage.json')) as Record<string, string>);
  const draft = (kind: string) => {
    const [, text] = kept.find(([key]) => key.startsWith(`conclave.draft.${kind}\n`))!;
    return (parsed(text) as { readonly drafts: object }).drafts;
  };

  it.each<[string, ConfigFields, object]>([
    ['stream', streamFields, { name: 'NEXT', maxBytes: beyond, sources: [{ name: 'ORDERS', optStartSeq: beyond }] }],
    ['copy', streamFields, { name: 'ORDERS_COPY', subjects: ['copied.orders.>'], maxAge: 86_400_000_000_000 }],
    ['edit', streamFields, { name: 'ORDERS', maxAge: 129_600_000_000_000, maxBytes: beyond }],
    ['consumer', consumerFields, { durableName: 'night', optStartSeq: beyond, backoff: [1e9, 6e10], maxDeliver: 5 }],
    ['edit consumer', consumerFields, { durableName: 'worker', maxDeliver: 9, ackWait: 30_000_000_000 }],
    ['keyValue', keyValueFields, { name: 'flags', history: 7, ttl: 3_600_000_000_000 }],
    ['objects', objectFields, { name: 'pictures' }],
  ])('keeps its meaning: %s', (kind, fields, config) => {
    // Every original field still exists, so none is dropped unnoticed.
    expect(Object.keys(fields)).toEqual(expect.arrayContaining(Object.keys(draft(kind))));
    const read = readDrafts(fields, draft(kind));
    expect(read.faults).toEqual([]);
    expect(read.config).toMatchObject(config);
  });
});

it.each([
  ['stream', 'stream', { name: 'EVENTS', maxBytes: beyond }],
  ['consumer', 'consumer', { durableName: 'packer', optStartSeq: beyond }],
  ['key-value-bucket', 'stream', { name: 'KV_settings', maxMsgsPerSubject: 5 }],
  ['object-store', 'stream', { name: 'OBJ_files' }],
] as const)("a wizard's JSON export from the first release can be imported: %s", (name, what, config) => {
  const started = importConfig(releasedText(`exports/${name}.json`), what);
  expect(started).toMatchObject({ ok: true, value: { config, unknown: [] } });
});

it('the placement CSV still has every column', () => {
  const [released = ''] = releasedLines('placement.csv');
  const fixed = released.split(',').filter((column) => !/^n\d/.test(column));
  expect(placementCsv([], []).trimEnd().split(',')).toEqual(expect.arrayContaining(fixed));
});
