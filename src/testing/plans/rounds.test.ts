import { expect, it } from 'vitest';
import type { CommandKind } from '#domain/actions/commands/command.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { intruderActs } from './case.ts';
import { dealDamage, dealHandovers, dealIntrusions, dealRounds } from './rounds.ts';

/** The compiler asks for each new action here. */
const actions: Record<CommandKind, true> = {
  clientClose: true,
  clientNudge: true,
  consumerCreate: true,
  consumerDelete: true,
  consumerPause: true,
  consumerReset: true,
  consumerStepDown: true,
  consumerUnpin: true,
  consumerUpdate: true,
  messageDelete: true,
  metaRescue: true,
  metaStepDown: true,
  serverEvacuate: true,
  serverReload: true,
  serverRemove: true,
  streamCancelMove: true,
  streamCreate: true,
  streamDelete: true,
  streamMove: true,
  streamPeerRemove: true,
  streamPurge: true,
  streamRestore: true,
  streamScale: true,
  streamStepDown: true,
  streamUpdate: true,
};

function casesOf(seed: number, count: number) {
  const { small, large } = dealRounds(seed, '2.15', count);
  return [...small, ...large].flatMap(({ cases, isShared }) => (isShared ? cases.slice(0, 1) : cases));
}

it('deals the same cases for a seed, whatever their number', () => {
  const sample = casesOf(7, 120);
  expect(casesOf(7, 300).slice(0, sample.length)).toEqual(sample);
  expect(casesOf(8, 120)).not.toEqual(sample);
});

it('has every action in the smallest run', () => {
  expect(new Set(casesOf(1, 1).map(({ wish }) => wish.kind))).toEqual(new Set(Object.keys(actions)));
});

it('has every handover in the smallest run, on the lines that can do one', () => {
  const kindsOn = (line: string) =>
    dealHandovers(1, line, 1).flatMap(({ cases }) => cases.map(({ wish }) => wish.kind));
  expect(new Set(kindsOn('2.12'))).toEqual(new Set(['streamConvert', 'streamFailOver', 'originComeBack']));
  expect(kindsOn('2.11')).toEqual([]);
});

it('has every act of the intruder, before the confirmation and during the work', () => {
  const intrusions = [dealIntrusions, dealDamage]
    .flatMap((deal) => deal(1, '2.15', 300))
    .flatMap(({ cases }) => cases.map(({ intrusion }) => intrusion!));
  expect(new Set(intrusions.map(({ act, afterRequests }) => `${act} ${afterRequests > 0}`)).size).toBe(
    2 * intruderActs.length,
  );
});

it.each([
  ['streamUpdate', streamFields],
  ['consumerUpdate', consumerFields],
] as const)('has a %s of every editable setting among 300 cases', (kind, fields: ConfigFields) => {
  const cases = casesOf(1, 300);
  const edited = cases.flatMap(({ wish }) => (wish.kind === kind ? [wish.setting] : []));
  const editable = Object.entries(fields).filter(([, { edit }]) => edit.kind !== 'fixed');
  expect(cases.length).toBeGreaterThanOrEqual(300);
  expect(new Set(edited)).toEqual(new Set(editable.map(([name]) => name)));
});
