import { expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { ok } from '#lib/result.ts';
import { englishTranslator } from '#text/english.ts';
import { describeComparison } from '#text/verification.ts';
import { compareReplicas } from './compare-replicas.ts';

/** A message's digest after this many waits, or `null` if the replica lacks it. */
type Replica = (seq: number, waits: number) => number | null;

const intact: Replica = () => 1;
const without =
  (first: number, last = first): Replica =>
  (seq) =>
    seq >= first && seq <= last ? null : 1;
const changed =
  (digest: number): Replica =>
  (seq) =>
    seq === 7 ? digest : 1;

/** Of 500 messages, in ranges of 40. */
async function compare(replicas: readonly Replica[], { lastSeq = 500, expiring = 0 } = {}) {
  const servers = replicas.map((_, at) => serverName(`n${at + 1}`));
  let waits = 0;
  const result = await compareReplicas({
    servers,
    peers: servers.length,
    lastSeq,
    rangeSize: 40,
    pace: () => Promise.resolve(),
    wait: () => Promise.resolve(void (waits += 1)),
    look: () => Promise.resolve(ok({ lastSeq, expiring })),
    read: async (server, { from, to }, take) => {
      for (let seq = from; seq <= Math.min(to, 500); seq += 1) {
        const digest = replicas[servers.indexOf(server)]!(seq, waits);
        if (digest !== null && !(await take([{ seq, digest, time: serverMs(seq), bytes: 1 }]))) break;
      }
      return ok(null);
    },
  });
  return result.ok ? describeComparison(englishTranslator(), result.value).join(' ') : result.error.kind;
}

it.each<[string, readonly Replica[], RegExp]>([
  ['equal replicas', [intact, intact, intact], /^500 messages were compared/],
  ['a gap over several ranges', [without(30, 200), intact, intact], /^n1 .* 171 messages: sequences 30–200.*n2 and n3/],
  ['other contents', [intact, changed(2), intact], /^n2 has other contents in 1 message: sequence 7.*n1 and n3/],
  ['many gaps', [intact, intact, (seq) => seq % 2 || null], /250 messages: sequences 2, 4, .* 20, …/],
  ['a gap in one of two', [without(7), intact], /No majority .* from n2 loses none/],
  ['a gap in two of three', [without(7), without(7), intact], /No majority .* from n3 loses none/],
  ['two contents in two', [intact, changed(2)], /No replica is known to be right/],
  ['three contents in three', [intact, changed(2), changed(3)], /No replica is known to be right/],
  ['a gap in each', [without(1), without(2), without(3)], /No replica is known to be right/],
  ['a late removal', [without(7), (seq, waits) => (seq === 7 && waits > 1 ? null : 1)], /were compared/],
  ['a replica that catches up', [intact, (seq, waits) => (seq > 496 + waits ? null : 1)], /were compared/],
  ['one that does so slowly', [intact, (seq, waits) => (seq > 480 + waits ? null : 1)], /^unsettled$/],
])('judges %s', async (_, replicas, expected) => {
  expect(await compare(replicas)).toMatch(expected);
});

it('finds the end that the leader has lost', async () => {
  expect(await compare([without(201, 500), intact, intact], { lastSeq: 200 })).toContain('sequences 201–500.');
});

it('passes over missing messages that are about to expire', async () => {
  expect(await compare([without(1, 20), intact, intact], { expiring: 11 })).toContain('sequences 11–20.');
});
