import { describe, expect, it } from 'vitest';
import { accountId, domainName } from '#domain/base/ids.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import type { BackupFacts } from './backup.ts';
import {
  checksWhileSending,
  isBackupOf,
  isBackupUnsupported,
  isTooNew,
  mayRename,
  restoreCommand,
  restoreDraftOf,
  type RestoreDraft,
} from './restore-draft.ts';

const placement = { cluster: 'C1', tags: ['ssd'], preferred: '' };
const facts: BackupFacts = {
  config: streamConfig({ name: 'ORDERS', subjects: ['orders.>'], replicas: 3, placement }),
  unknown: [],
  holding: { messages: 1, bytes: 2, firstSeq: 1, lastSeq: 1, consumers: 0 },
  state: '{"messages":1}',
  firstTime: null,
  lastTime: null,
  format: 'messages',
  size: 100,
};
const place = { account: accountId('APP'), domain: domainName('hub') };
const configOf = (draft: Partial<RestoreDraft>, of = facts): unknown =>
  JSON.parse(restoreCommand(of, { ...restoreDraftOf(of), ...draft }, place).config);

describe('the stream restored from a backup', () => {
  it('keeps its original configuration by default', () => {
    const command = restoreCommand(facts, restoreDraftOf(facts), place);
    expect(command).toMatchObject({
      ...place,
      kind: 'streamRestore',
      original: 'ORDERS',
      state: '{"messages":1}',
      holding: facts.holding,
    });
    expect(configOf({})).toMatchObject({
      name: 'ORDERS',
      subjects: ['orders.>'],
      num_replicas: 3,
      placement: { cluster: 'C1', tags: ['ssd'] },
    });
  });

  it('can have a different replica count and no placement', () => {
    expect(configOf({ replicas: 1 })).toMatchObject({ num_replicas: 1 });
    expect(configOf({ keepsPlacement: false })).not.toHaveProperty('placement');
  });

  it("when renamed uses only its own subject or the backup's subjects", () => {
    expect(configOf({ name: 'COPY', subjects: 'own' })).toMatchObject({ name: 'COPY', subjects: ['COPY'] });
    expect(configOf({ name: 'COPY', subjects: 'kept' })).toMatchObject({ subjects: ['orders.>'] });
    expect(configOf({ subjects: 'own' })).toMatchObject({ name: 'ORDERS', subjects: ['orders.>'] });
  });

  it('when renamed is no mirror, has none of Conclave’s marks, and keeps max_age only with the subjects', () => {
    const metadata = { 'conclave.failover.name': 'EAST', team: 'shop' };
    const of = (settings: object) => ({ ...facts, ...readStreamConfig({ name: 'M', max_age: 1e12, ...settings }) });
    const copy = configOf({ name: 'COPY' }, of({ mirror: { name: 'ORDERS' }, mirror_direct: true, metadata }));
    expect(copy).toEqual(
      configOf({}, of({ name: 'COPY', subjects: ['COPY'], max_age: 0, metadata: { team: 'shop' } })),
    );
    expect(configOf({ name: 'COPY' }, of({ subjects: ['m'] }))).toMatchObject({ subjects: ['m'], max_age: 1e12 });
    expect(configOf({}, of({ mirror: { name: 'ORDERS' } }))).toMatchObject({ mirror: { name: 'ORDERS' } });
  });
});

describe('server support', () => {
  const version = (minor: number) => ({ major: 2, minor, patch: 0, pre: '' });

  it('renaming needs a backup in the messages format, which needs 2.15', () => {
    expect(mayRename(facts)).toBe(true);
    expect(mayRename({ format: 'files' })).toBe(false);
    expect(isTooNew(facts, version(14))).toBe(true);
    expect(isTooNew(facts, version(15))).toBe(false);
    expect(isTooNew(facts, null)).toBe(false);
    expect(isTooNew({ format: 'files' }, version(9))).toBe(false);
  });

  it('messages are validated during upload from 2.15 on', () => {
    expect(checksWhileSending(version(15))).toBe(true);
    expect(checksWhileSending(version(14))).toBe(false);
    expect(checksWhileSending(null)).toBe(false);
  });

  it('a memory stream is kept from 2.15 on', () => {
    expect(isBackupUnsupported('memory', version(14))).toBe(true);
    expect(isBackupUnsupported('memory', version(15))).toBe(false);
    expect(isBackupUnsupported('memory', null)).toBe(false);
    expect(isBackupUnsupported('file', version(9))).toBe(false);
    expect(isBackupUnsupported(null, version(9))).toBe(false);
  });
});

describe('a retried restore', () => {
  it('reuses the original settings and accepts only the same backup', () => {
    const draft = { ...restoreDraftOf(facts), name: 'COPY', subjects: 'own', replicas: 1 } as const;
    const command = restoreCommand(facts, draft, place);
    expect(restoreDraftOf(facts, command)).toEqual(draft);
    expect(restoreDraftOf(facts, restoreCommand(facts, restoreDraftOf(facts), place))).toEqual(restoreDraftOf(facts));
    expect(isBackupOf(facts, command)).toBe(true);
    expect(isBackupOf({ ...facts, state: '{"messages":2}' }, command)).toBe(false);
  });
});
