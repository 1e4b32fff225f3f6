import { expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { englishTranslator } from '#testing/messages.ts';
import { Replay } from '#testing/replay.ts';
import { sourcesOf } from '#testing/rule-sources.ts';
import { statedTime } from '#testing/stated-times.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { Diagnosis } from '#domain/cluster/diagnosis/diagnosis.ts';
import { slowly } from '#domain/cluster/diagnosis/finding-rule.ts';
import { conclaveRules } from './rules.ts';

it('ruleFailed is raised while a rule throws, holds while disconnected, and clears when the rule works', async () => {
  const cluster = aCluster().withServers('n1');
  const replay = new Replay();
  let isBroken = true;
  const rule = slowly(() => {
    if (isBroken) throw new TypeError('x is not iterable');
    return [];
  });
  const diagnosis = new Diagnosis([rule, ...conclaveRules()], () => undefined);
  let ms = 0;
  const keep = (duration: number, link: 'live' | 'reconnecting' = 'live') => {
    for (const end = ms + duration; ms < end; ms += 2000) {
      replay.then(ms + 100, [{ kind: 'link', at: at(ms), link }], link === 'live' ? cluster.poll(ms) : []);
      diagnosis.observe(sourcesOf(replay.model, replay.facts));
    }
    return diagnosis.findings.find(({ code }) => code === 'ruleFailed');
  };
  const finding = keep(statedTime('ruleFailed'))!;
  expect(describeFinding(await englishTranslator(), finding).evidence).toBe(
    'Rules that fail: 1. The first error: TypeError: x is not iterable',
  );
  expect(keep(60_000)).toMatchObject({ phase: 'open', firstSeen: finding.firstSeen });
  isBroken = false;
  expect(keep(60_000, 'reconnecting')).toMatchObject({ phase: 'open' });
  expect(keep(40_000)).toBeUndefined();
});
