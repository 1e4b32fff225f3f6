import { describe, expect, it } from 'vitest';
import { testedLines } from '#scripts/nats-server/tested-lines.ts';
import { verdictOf } from '#domain/runs/verification.ts';
import { englishTranslator } from '#text/english.ts';
import { describeFinding, guideSteps } from '#text/findings/finding-text.ts';
import type { Served } from '#testing/levels/served.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { damages, verificationLab } from './lab.ts';

const t = englishTranslator();
const slowly = { timeout: 60_000 };
const lost = { byte: [77, 77], cut: [46, 60], block: [31, 60] } as const;
const cases = (['byte', 'cut', 'block'] as const).flatMap((damage) =>
  ['follower', 'leader', 'queue'].map((role) => ({ damage, role, name: `${damage}-${role}` })),
);

const findingsOf = ({ holder }: Served) =>
  [...(holder.view?.rows('incidents')?.values() ?? [])]
    .flatMap(({ findings }) => findings)
    .filter(({ code, phase }) => code === 'replicasDiffer' && phase === 'open');

describe.each(testedLines('2.10'))('on %s', { timeout: 400_000 }, (line) => {
  it('finds, locates and repairs a changed byte, a cut file and a missing block', async () => {
    const { lab, fill, whileStopped, serve, command, stateOf } = await verificationLab(line);
    await Promise.all(cases.map(({ name, role }) => fill(name, role === 'queue' ? { retention: 'workqueue' } : {})));
    await whileStopped('n3', (folderOf) => cases.forEach(({ name, damage }) => damages[damage](folderOf(name))));
    await Promise.all(cases.map(({ name, role }) => lab.lead(name, role === 'follower' ? 'n1' : 'n3')));

    const state = temporaryFolder();
    const first = await serve({ state });
    const printed = command(['byte-follower', 'NONE']);
    const locate = async ({ name, damage }: (typeof cases)[number]) =>
      expect(await first.verify(name, { movesLeaders: true }), name).toMatchObject({
        attempt: null,
        comparison: { hasMajority: true, faults: [{ server: 'n3', kind: 'missing', ranges: [lost[damage]] }] },
      });
    await Promise.all(cases.map(locate));
    expect((await printed).code).toBe(2);
    expect((await printed).output).toContain('n3 lacks or cannot read 1 message: sequence 77.');
    await first.stop();

    const service = await serve({ state });
    await expect.poll(() => findingsOf(service), slowly).toMatchObject([{ severity: 'P1', count: cases.length }]);
    expect(describeFinding(t, findingsOf(service)[0]!).evidence).toMatch(/Sequences: [\d–]+ \(n3\)/);
    for (const { name, role } of cases) {
      const stream = service.stream(name)!.key;
      // The verification of a work queue has left an intact replica in the lead.
      if (role === 'leader') await service.run({ kind: 'streamStepDown', stream, preferred: null });
      for (const replicas of [1, 3]) await service.run({ kind: 'streamScale', stream, replicas });
    }
    expect(findingsOf(service)).toMatchObject([{ count: cases.length }]);
    const confirm = async ({ name }: (typeof cases)[number]) => {
      const again = await service.verify(name, { movesLeaders: true });
      expect(again, name).toMatchObject({ attempt: null, comparison: { messages: 100, faults: [] } });
      expect(await stateOf(name)).toMatchObject({ messages: 100, consumer_count: 0 });
    };
    await Promise.all(cases.map(confirm));
    await expect.poll(() => findingsOf(service), slowly).toEqual([]);
  });

  it('finds a block that cannot be loaded, and offers no rebuild if every replica is damaged', async () => {
    const { fill, whileStopped, serve } = await verificationLab(line);
    await Promise.all(['ALL', 'LENGTH'].map((name) => fill(name)));
    for (const n of [1, 2, 3])
      await whileStopped(`n${n}`, (folderOf) => {
        damages.byte(folderOf('ALL'), 10 + n);
        if (n === 3) damages.length(folderOf('LENGTH'));
      });
    const service = await serve();
    const [all, length] = await Promise.all([service.verify('ALL'), service.verify('LENGTH')]);
    expect(length).toMatchObject({ attempt: null, comparison: { faults: [{ server: 'n3' }] } });
    expect(verdictOf(all)).toBe('different');
    const finding = () => findingsOf(service).find(({ id }) => id.endsWith('n1,n2,n3'));
    await expect.poll(finding, slowly).toBeDefined();
    expect(guideSteps(t, finding()!).flatMap(({ aids }) => aids.map(({ kind }) => kind))).toEqual(['page', 'verify']);
  });
});
