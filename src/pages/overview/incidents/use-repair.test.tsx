// @vitest-environment jsdom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { ok } from '#lib/result.ts';
import { announceAction } from '#state/actions/own-actions.ts';
import { aFinding, anIncident, aStream } from '#testing/incidents.ts';
import { useRepair } from './use-repair.ts';

afterEach(cleanup);

const { stream } = aStream('A');
const incident = anIncident(aFinding({ code: 'replicaCountShort', subjects: [aStream('A')] }));
const verified = Promise.resolve(ok({ kind: 'verified' } as const));

async function scale(replicas: number) {
  await act(async () => {
    announceAction({ kind: 'streamScale', stream, replicas }, verified);
    await verified;
  });
}

it('a rebuild counts as a repair once its second step is done', async () => {
  const { result } = renderHook(() => useRepair('rebuilt', incident));
  await scale(1);
  expect(result.current).toBeUndefined();
  await scale(3);
  expect(result.current?.finding).toBe(incident.findings[0]);
});

it('a repair outlasts its guide, but belongs to one cluster and one occurrence of the incident', async () => {
  const { unmount } = renderHook(() => useRepair('east', incident));
  await scale(3);
  unmount();
  const reopened = (...args: Parameters<typeof useRepair>) => renderHook(() => useRepair(...args)).result.current;
  expect(reopened('east', incident)).toBeDefined();
  expect(reopened('west', incident)).toBeUndefined();
  expect(reopened('east', { ...incident, since: localMs(incident.since + 1) })).toBeUndefined();
});
