import { expect, it } from 'vitest';
import { ArchiveCheck } from '#domain/backups/archive-check.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { heldUntil } from '#domain/handovers/consumers.ts';
import { closedSettings } from '#domain/handovers/settings.ts';
import { recordedBackup, recordedVersions } from '#testing/backups.ts';
import { aCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { restoreOf } from '#testing/restore-session.ts';
import { restoreRefusal } from './unfit-backup.ts';

const shelf = { name: 'SHELF', subjects: ['shelf.>'], retention: 'limits', num_replicas: 3 };
const copy = { ...shelf, name: 'COPY', subjects: ['COPY'] };
const held = { pause_until: heldUntil };
const withoutOriginal = modelOf(aCluster().withServers('n1').poll(0), 200);

it.each<[string, JsonObject, JsonObject, string | null]>([
  ['a closed stream', closedSettings(shelf, 'token'), {}, 'backupInHandover'],
  ['a consumer that a conversion holds', shelf, held, 'backupInHandover'],
  ['the same in a copy that takes the subjects', { ...shelf, name: 'COPY' }, held, 'backupInHandover'],
  ['the same in a copy that is only read', copy, held, null],
  ['a consumer that a person has paused', shelf, { pause_until: '2030-01-01T00:00:00Z' }, null],
  ['a consumer with fewer replicas', shelf, { num_replicas: 1 }, null],
  ['the same on a work queue', { ...shelf, retention: 'workqueue' }, { num_replicas: 1 }, 'backupConsumerReplicas'],
  ['a push consumer whose original stream is gone', copy, { deliver_subject: 'pushed' }, null],
])('the restore of %s', (_, stream, consumer, reason) => {
  const command = { ...restoreOf, config: JSON.stringify(stream) };
  expect(restoreRefusal(withoutOriginal, command, [consumer])).toBe(reason);
});

it.each(recordedVersions)('the settings of a consumer are found in a backup of %s', (version) => {
  const check = new ArchiveCheck();
  check.push(recordedBackup(version).data);
  expect(check.consumers).toEqual([{ num_replicas: 0 }]);
});
