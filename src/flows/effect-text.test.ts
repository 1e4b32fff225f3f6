import { expect, it } from 'vitest';
import type { Command, Effect } from '#domain/actions/commands/command.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import { localMs, serverMs } from '#domain/base/time.ts';
import { englishTranslator } from '#testing/messages.ts';
import { describeEffect } from './effect-text.ts';

const domain = domainName('');
const consumer = consumerKey(streamKey(domain, accountId('APP'), streamName('S')), consumerName('C'));
const rescue: Command = { kind: 'metaRescue', domain, checks: [] };
const unpin: Command = { kind: 'consumerUnpin', consumer, group: 'jobs' };

const paragraphs = async (command: Command, effect: Effect) => Object.values(await rows(command, effect)).flat();

async function rows(command: Command, effect: Effect) {
  const basis = { leader: null, members: [] };
  return describeEffect(
    await englishTranslator(),
    { command, effect, basis, permit: { kind: 'allowed' }, request: null, cli: '', madeAt: localMs(0) },
    (account) => account,
  );
}

it.each([
  { missing: ['n2', 'n3'], of: 3, warning: 'If n2 or n3' },
  { missing: [], of: 3, warning: 'If any of the 2 unidentified peers' },
  { missing: ['n2', 'n3'], of: 4, warning: 'If n2, n3 or the 1 unidentified peer' },
  { missing: [], of: 1, warning: undefined },
])('a rescue warns of every peer that could cause a split brain: $warning', async ({ missing, of, warning }) => {
  const texts = await paragraphs(rescue, {
    kind: 'quorumLowers',
    cluster: 'C1',
    survivors: [serverName('n1')],
    missing: missing.map(serverName),
    before: { of, need: Math.floor(of / 2) + 1 },
    need: 1,
    leaderless: null,
  });
  expect(texts.find((text) => text.includes('split brain'))?.split(' is still running')[0]).toBe(warning);
});

it('an update shows changes from and to the default, and counts those it does not list', async () => {
  const change = (before: string | null, after: string | null) => ({ field: 'f', before, after, isFinal: false });
  const changes = [change(null, '1'), change('1', null), ...Array.from({ length: 12 }, () => change('1', '2'))];
  const texts = await paragraphs(unpin, { kind: 'consumerChanges', changes, problems: [] });
  expect(texts.slice(0, 3)).toEqual(['f: default → 1', 'f: 1 → default', 'f: 1 → 2']);
  expect(texts).toContain('2 more settings change.');
});

it('unpinning shows since when the client is pinned, if that is known', async () => {
  const [undated] = await paragraphs(unpin, { kind: 'consumerUnpins', client: 'a', since: null });
  const [dated] = await paragraphs(unpin, { kind: 'consumerUnpins', client: 'a', since: serverMs(1e12) });
  expect(undated).toContain('Group jobs is pinned to a.');
  expect(dated).toContain('Group jobs has been pinned to a since 2001-09-');
});

it.each([
  [37, ['37 streams stay under-replicated: no other server is eligible.']],
  [0, ['37 replicated streams each get a new replica on another server.']],
  [36, [expect.stringMatching(/^36 streams stay/), expect.stringMatching(/^1 replicated stream gets/)]],
])('removing a server counts each stream once, if %i of 37 have nowhere to go', async (short, underReplicated) => {
  const effect = {
    kind: 'serverGoes',
    target: { kind: 'server', name: serverName('n3') },
    lost: [{ account: 'APP', name: streamName('ALONE') }],
    rebuilt: 37,
    short,
    unknownAccounts: [],
    before: { of: 3, need: 2 },
    after: { of: 2, need: 2 },
  } as const;
  expect(await rows(rescue, effect)).toMatchObject({
    lost: [expect.stringMatching(/^1 stream has no complete replica/)],
    underReplicated,
    quorum: ['2 of 2 in the meta group (currently 2 of 3).'],
  });
});
