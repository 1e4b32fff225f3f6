import { describe, expect, it } from 'vitest';
import { domainName } from '#domain/base/ids.ts';
import { Audit } from '#engine/modules/audit/audit.ts';
import { AuditBacklog } from '#engine/storage/audit-backlog.ts';
import { memoryAuditStore } from '#engine/storage/audit-store.ts';
import { commandSession } from '#testing/command-session.ts';
import { createCommands } from './create-commands.ts';

const command = { kind: 'metaStepDown', domain: domainName(''), preferred: null } as const;
const notSaved = { kind: 'aborted', reason: 'auditNotSaved' };

/** Commands with the engine's audit log. `disk.write` runs before each write. */
async function session(isMandatory: boolean, cluster: string | null = '~1') {
  const one = await commandSession(createCommands, { audit: { target: null, keep: (entry) => audit.keep(entry) } });
  const stored = memoryAuditStore();
  const disk = { write: () => Promise.resolve() };
  const quiet = { onChange: () => undefined, onError: () => undefined };
  const store = new AuditBacklog({
    store: { ...stored, isMandatory, put: (key, entry) => disk.write().then(() => stored.put(key, entry)) },
    clock: one.clock,
    ...quiet,
  });
  const audit: Audit = new Audit({ store, shared: 'C1', ...quiet });
  audit.setCluster(cluster);
  const sent: string[] = [];
  one.transport.sendChange = (subject, body, options) => {
    sent.push(subject);
    return one.transport.request(subject, body, options);
  };
  const act = async () => one.run(await one.plan(command));
  const outcomes = async () => (await stored.load('~1')).map(({ end }) => end?.outcome);
  return { clock: one.clock, audit, disk, sent, act, outcomes };
}

const full = () => Promise.reject(new Error('full'));
const stuck = () => new Promise<void>(() => undefined);

describe('an action with a mandatory audit store', () => {
  it.each([
    ['the write fails', '~1', full],
    ['the write does not finish', '~1', stuck],
    ['the cluster is not identified', null, () => Promise.resolve()],
  ])('is not sent if %s, unlike in a browser', async (_what, cluster, write) => {
    const [service, browser] = [await session(true, cluster), await session(false, cluster)];
    service.disk.write = browser.disk.write = write;
    expect(await service.act()).toEqual({ ok: true, value: notSaved });
    expect(service.sent).toEqual([]);
    expect([...service.audit.entries.values()]).toMatchObject([{ end: { outcome: notSaved } }]);
    await browser.act();
    expect(browser.sent).toHaveLength(1);
  });

  it('waits for the identification and a slow disk', async () => {
    const { clock, audit, disk, act, outcomes } = await session(true, null);
    disk.write = () => new Promise((resolve) => void clock.after(2500, resolve));
    clock.after(1000, () => audit.setCluster('~1'));
    expect(await act()).toMatchObject({ value: { kind: 'verified' } });
    expect(await outcomes()).toMatchObject([{ kind: 'verified' }]);
  });

  it('is logged as aborted once the disk has room', async () => {
    const { clock, disk, sent, act, outcomes } = await session(true);
    disk.write = full;
    await act();
    disk.write = () => Promise.resolve();
    await clock.advance(10_000);
    expect(await outcomes()).toEqual([notSaved]);
    expect(sent).toEqual([]);
  });

  it('keeps its outcome if the disk fills up after it was sent', async () => {
    const { disk, sent, act } = await session(true);
    disk.write = () => (sent.length === 0 ? Promise.resolve() : full());
    expect(await act()).toMatchObject({ value: { kind: 'verified' } });
  });
});
