import { expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { sourcesOf } from '#testing/rule-sources.ts';
import { statedTime } from '#testing/stated-times.ts';
import { Diagnosis } from '#domain/cluster/diagnosis/diagnosis.ts';
import { conclaveRules } from './rules.ts';

it.each(['live', 'reconnecting'] as const)('stateUnwritable follows the disk while the link is %s', (link) => {
  const cluster = aCluster().withServers('n1');
  const replay = new Replay();
  const diagnosis = new Diagnosis(conclaveRules(), () => undefined);
  let ms = 0;
  const keep = (duration: number, stateFault: string | null) => {
    for (const end = ms + duration; ms < end; ms += 2000) {
      replay.then(ms + 100, [{ kind: 'link', at: at(ms), link }], link === 'live' ? cluster.poll(ms) : []);
      diagnosis.observe(sourcesOf(replay.model, replay.facts, { stateFault }));
    }
    return diagnosis.findings.find(({ code }) => code === 'stateUnwritable');
  };
  expect(keep(10_000, null)).toBeUndefined();
  const raised = keep(statedTime('stateUnwritable'), 'ENOSPC');
  expect(raised).toMatchObject({ severity: 'P1', phase: 'open', values: { error: { text: 'ENOSPC' } } });
  expect(keep(40_000, null)).toBeUndefined();
});
