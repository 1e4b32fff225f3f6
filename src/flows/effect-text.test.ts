import { expect, it } from 'vitest';
import type { BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { Command, Effect, Plan } from '#domain/actions/commands/command.ts';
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
import { expectFewWords } from '#testing/plan-words.ts';
import { describeBulk } from './bulk/bulk-text.ts';
import { confirmationText } from './command-text.ts';
import { describeEffect } from './effect-text.ts';
import type { Dependents } from './plan/dependents.ts';
import { answerOf } from './plan/plan-text.ts';

const t = await englishTranslator();
const domain = domainName('');
const stream = streamKey(domain, accountId('APP'), streamName('S'));
const consumer = consumerKey(stream, consumerName('C'));
const rescue: Command = { kind: 'metaRescue', domain, checks: [] };
const unpin: Command = { kind: 'consumerUnpin', consumer, group: 'jobs' };

const paragraphs = (command: Command, effect: Effect) => {
  const { loss, changes = [], risks = [] } = textOf(command, effect);
  return [...(loss?.more ?? []), ...changes, ...risks];
};

function textOf(
  command: Command,
  effect: Effect,
  more: Partial<Plan> = {},
  dependents: Dependents = { copies: [], consumers: [] },
) {
  return describeEffect(t, { ...planOf(command, effect), ...more }, String, dependents);
}

function planOf(command: Command, effect: Effect): Plan {
  const basis = { leader: serverName('n1'), members: [] };
  return {
    command,
    effect,
    basis,
    permit: { kind: 'allowed' },
    request: null,
    cli: '',
    madeAt: localMs(0),
  };
}

it.each([
  { missing: ['n2', 'n3'], of: 3, warning: 'If n2 or n3' },
  { missing: [], of: 3, warning: 'If any of the 2 unidentified peers' },
  { missing: ['n2', 'n3'], of: 4, warning: 'If n2, n3 or the 1 unidentified peer' },
  { missing: [], of: 1, warning: undefined },
])('a rescue warns of every peer that could cause a split brain: $warning', ({ missing, of, warning }) => {
  const texts = paragraphs(rescue, {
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

it('unpinning shows since when the client is pinned, if that is known', () => {
  const [undated] = paragraphs(unpin, { kind: 'consumerUnpins', client: 'a', since: null });
  const [dated] = paragraphs(unpin, { kind: 'consumerUnpins', client: 'a', since: serverMs(1e12) });
  expect(undated).toContain('Group jobs is pinned to a.');
  expect(dated).toContain('Group jobs has been pinned to a since 2001-09-');
});

it.each([
  [37, ['37 streams stay under-replicated: no other server is eligible.']],
  [0, ['37 replicated streams each get a new replica on another server.']],
  [36, [expect.stringMatching(/^36 streams stay/), expect.stringMatching(/^1 replicated stream gets/)]],
])('removing a server counts each stream once, if %i of 37 have nowhere to go', (short, underReplicated) => {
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
  expect(
    paragraphs(rescue, effect)
      .filter((text) => /^\d+ (replicated )?streams? (stay|each|get)/.test(text))
      .sort()
      .reverse(),
  ).toEqual(underReplicated);
  expect(textOf(rescue, effect).loss).toMatchObject({ tone: 'crit', title: 'Can lose all messages of 1 stream' });
});

const servers = Array.from({ length: 9 }, (_, at) => serverName(`n${at}`));
const group = { of: 3, need: 2 };
const amount = { messages: 1000, bytes: 1e6 };
const many = Array.from({ length: 40 }, (_, at) => `name${at}`);
const crowd = { copies: many, consumers: many.map((name) => ({ name, filters: ['a.b'] })) };
const scale: Command = { kind: 'streamScale', stream, replicas: 4 };
const scaling = {
  kind: 'replicasChange',
  before: group,
  after: group,
  present: servers.slice(0, 3),
  candidates: servers,
  ...amount,
} as const;
const move = {
  kind: 'copyGoes',
  from: serverName('n1'),
  leads: true,
  candidates: servers,
  left: servers.slice(0, 4),
  ...amount,
} as const;
const subjects = { field: 'subjects', before: JSON.stringify(many), after: '["x"]', isFinal: false };

const plans: readonly (readonly [Command, Effect])[] = [
  [
    { kind: 'metaStepDown', domain, preferred: null },
    { kind: 'leaderChanges', candidates: servers },
  ],
  [{ kind: 'streamMove', stream, from: move.from }, move],
  [{ kind: 'streamPeerRemove', stream, server: move.from }, move],
  [scale, { ...scaling, from: 3, to: 4 }],
  [scale, { ...scaling, from: 3, to: 2 }],
  [
    { kind: 'streamDelete', stream },
    { kind: 'streamGoes', ...amount, consumers: 40, unseen: true },
  ],
  [
    { kind: 'streamPurge', stream, filter: null, upToSequence: null, keep: null },
    { kind: 'messagesGo', before: { messages: 9, firstSeq: 1, lastSeq: 9 }, firstMatching: null, consumers: 40 },
  ],
  [
    { kind: 'streamUpdate', stream, config: '{}' },
    { kind: 'streamChanges', changes: [subjects], problems: [], seals: false, moves: true },
  ],
  [
    { kind: 'consumerDelete', consumer },
    { kind: 'consumerGoes', ackPending: 1, pending: 1, waiting: 1, isBound: true },
  ],
  [
    { kind: 'consumerPause', consumer, until: serverMs(1e12) },
    { kind: 'consumerPauses', pausedUntil: serverMs(1e12), left: 5_400_000, pending: 1 },
  ],
  [
    rescue,
    {
      kind: 'quorumLowers',
      cluster: 'C1',
      survivors: servers.slice(0, 3),
      missing: [],
      before: group,
      need: 2,
      leaderless: 5_400_000,
    },
  ],
  [
    { kind: 'serverReload', server: move.from },
    { kind: 'configReloads', server: move.from, digest: null },
  ],
  [
    { kind: 'streamCancelMove', stream },
    { kind: 'changeEnds', status: 'migrating' },
  ],
  [rescue, { kind: 'serverEmpties', server: move.from, streams: 40 }],
  [
    rescue,
    {
      kind: 'serverGoes',
      target: { kind: 'server', name: move.from },
      lost: [],
      rebuilt: 40,
      short: 1,
      unknownAccounts: [],
      before: group,
      after: group,
    },
  ],
  ...(['clientNudge', 'clientClose'] as const).flatMap((kind) =>
    ['Client', 'Leafnode'].map(
      (clientKind) =>
        [
          { kind } as Command,
          {
            kind: 'clientGoes',
            server: move.from,
            client: { cid: 1, kind: clientKind, name: 'a', user: 'b', account: 'APP' },
          } as Effect,
        ] as const,
    ),
  ),
  [rescue, { kind: 'streamComes', replicas: 3, candidates: servers, problems: [] }],
  [
    { kind: 'messageDelete', stream, sequence: 1, erase: true },
    { kind: 'messageGoes', message: { subject: 'a.b', time: '2001-09-09T00:00:00Z', bytes: 1 } },
  ],
  [rescue, { kind: 'consumerComes', problems: [] }],
  [rescue, { kind: 'consumerChanges', changes: [subjects], problems: [] }],
  [
    rescue,
    {
      kind: 'consumerResets',
      to: 1,
      before: { delivered: { streamSeq: 9 }, ackFloor: { streamSeq: 8 }, ackPending: 1 },
    } as Effect,
  ],
  [unpin, { kind: 'consumerUnpins', client: 'a', since: serverMs(1e12) }],
];

it.each<BulkAction>([
  { kind: 'streamStepDown' },
  { kind: 'streamScale', replicas: 1 },
  { kind: 'streamPeerRemove', server: move.from },
  { kind: 'streamMove', server: move.from },
  { kind: 'streamPurge' },
  { kind: 'streamDelete' },
])('the three questions take at most 60 words for many streams: $kind', (action) => {
  expectFewWords(
    describeBulk(
      t,
      action,
      plans.map(([command, effect]) => planOf(command, effect)),
      many,
    ),
  );
});

it.each(plans)('the three questions take at most 60 words: $kind', (command, effect) => {
  expectFewWords(textOf(command, effect, { backsUp: true }, crowd));
});

it.each(plans)('a plan that removes messages never begins with anything milder: $kind', (command, effect) => {
  const text = textOf(command, effect, { removes: { atLeast: 0, atMost: null } });
  expect(answerOf(t, text).tone).toBe('crit');
});

it('a replica is not said to go without loss on the leader’s word alone', () => {
  const text = textOf(scale, { ...scaling, from: 3, to: 2 }, { isByLeader: true });
  expect(answerOf(t, text).tone).toBe('unknown');
});

it.each([
  ['num_replicas', '3', '1', 'Leaves a single replica', 1],
  ['num_replicas', '5', '3', 'By the counts, removes no message', 1],
  ['placement', null, '{"tags":["ssd"]}', 'By the counts, removes no message', 1],
  ['num_replicas', '1', '3', 'Removes no message', 0],
])('an edit of %s from %s to %s answers "%s"', (field, before, after, title, removals) => {
  const changes = [{ field, before, after, isFinal: false }];
  const effect: Effect = { kind: 'streamChanges', changes, problems: [], seals: false, moves: true };
  const text = textOf({ kind: 'streamUpdate', stream, config: '{}' }, effect);
  expect([answerOf(t, text).title, text.removed?.length]).toEqual([title, removals]);
  const typed = confirmationText(planOf({ kind: 'streamUpdate', stream, config: '{}' }, effect));
  expect(typed).toBe(after === '1' ? 'S' : null);
});

it.each([
  { to: 3, title: 'Removes no message', clients: /^From there on/ },
  { to: 5, title: 'Removes no message', clients: /^From there on/ },
  { to: 7, title: 'Skips the unfinished messages before sequence 7', clients: /skipped messages. From there on/ },
  { to: 18, title: 'Skips the unfinished messages before sequence 18', clients: /skipped messages.$/ },
])('a reset to $to of a consumer that has finished 4 and got 9: $title', ({ to, title, clients }) => {
  const before = { delivered: { streamSeq: 9 }, ackFloor: { streamSeq: 4 }, ackPending: 5 };
  const text = textOf(rescue, { kind: 'consumerResets', to, before } as Effect);
  expect(answerOf(t, text).title).toBe(title);
  expect(text.clients?.join(' ')).toMatch(clients);
});

it('erasing a message names the mirrors that keep it', () => {
  const effect = { kind: 'messageGoes', message: { subject: 'a', time: '2001-09-09T00:00:00Z', bytes: 1 } } as Effect;
  const copied = { copies: ['M'], consumers: null };
  const { removed, clients } = textOf({ kind: 'messageDelete', stream, sequence: 1, erase: true }, effect, {}, copied);
  expect([removed?.at(-1), clients]).toEqual([expect.stringContaining('keep what they have: M'), [expect.any(String)]]);
});

it('an edit names who misses what it deletes, and the sources that it drops', () => {
  const changes = [
    { field: 'sources', before: '[{"name":"P"},{"name":"U"}]', after: '[{"name":"U"}]', isFinal: false },
  ];
  const effect = { kind: 'streamChanges', changes, problems: [], moves: false, seals: false } as Effect;
  const readers = { copies: ['M'], consumers: [{ name: 'billing', filters: [] }] };
  const { clients, removed } = textOf(rescue, effect, { removes: { atLeast: 1, atMost: 1 } }, readers);
  expect(clients?.join(' ')).toMatch(/nothing more from P\. Its consumers \(billing\) never get/);
  expect(removed?.join(' ')).toContain('keep what they have: M');
});
