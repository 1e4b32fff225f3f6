import { beforeAll, describe, expect, test } from 'vitest';
import type { LinkKind, TopologyLink } from '#domain/cluster/topology/topology-model.ts';
import { englishTranslator } from '#testing/messages.ts';
import { TestTopology } from '#testing/topology.ts';
import { createLinkTexts, encodeLinkParam, formatRtt, linkAttributes, type TopologyLinkTexts } from './link-text.ts';

let texts: TopologyLinkTexts;
beforeAll(async () => {
  texts = createLinkTexts(await englishTranslator());
});

const three = new TestTopology().mesh('C1', ['n1', 'n2', 'n3']);
const joined = new TestTopology()
  .mesh('EAST', ['e1'], { gateway: 'EAST' })
  .mesh('WEST', ['w1'], { gateway: 'WEST' })
  .join('gateway', 'e1', 'w1', { pool: 1, accounts: [] })
  .join('gateway', 'w1', 'e1', { pool: 1, accounts: [] });

function linkOf(topology: TestTopology, kind: LinkKind, from: string): TopologyLink {
  const found = topology.model().links.find((link) => link.kind === kind && link.from === from);
  if (!found) throw new Error(`no ${kind} of ${from}`);
  return found;
}

const reported = (link: TopologyLink) => [texts.name(link), texts.state(link), texts.sentence(link)];
const route = (topology: TestTopology) => reported(linkOf(topology, 'route', 'n1'));

describe('a route', () => {
  test('reported by both ends has no direction', () => {
    expect(route(three)).toEqual(['n1 – n2', 'up', 'Reported by both ends.']);
  });

  test('reported by neither end is missing', () => {
    const cut = three.link('n1', 'n2', { seenBy: 'nobody' });
    expect(route(cut)).toEqual(['n1 – n2', 'missing', 'Both ends are responding, but neither reports this link.']);
  });

  test.each([
    ['from', 'Reported by n1 but not by n2, which is responding.'],
    ['to', 'Reported by n2 but not by n1, which is responding.'],
  ] as const)('reported by only one end is one-way and is described from that end: %s', (seenBy, sentence) => {
    expect(route(three.link('n1', 'n2', { seenBy }))).toEqual(['n1 – n2', 'one-way', sentence]);
  });

  test('to a server that is not responding is known only from the other end, until that end drops it', () => {
    const unresponsive = three.server('n2', { presence: 'silent' });
    expect(route(unresponsive)).toEqual([
      'n1 – n2',
      'one end not reporting',
      'Reported by n1. There is no current report from n2.',
    ]);
    expect(route(unresponsive.link('n1', 'n2', { seenBy: 'to' }))).toEqual([
      'n1 – n2',
      'closed',
      'n1 no longer reports this link, and n2 is not responding.',
    ]);
  });

  test('between two servers that are not responding is unknown', () => {
    const both = three.server('n1', { presence: 'silent' }).server('n2', { presence: 'silent' });
    expect(route(both)).toEqual(['n1 – n2', 'unknown', 'The state cannot be determined from either end.']);
  });

  test('that is slow also shows the typical round-trip time', () => {
    const slow = three.link('n1', 'n2', { rtt: 48 });
    expect(route(slow)).toEqual(['n1 – n2', 'slow', 'Reported by both ends. The RTT is 48.0 ms; 0.30 ms is typical.']);
  });
});

describe('a gateway', () => {
  test('has a direction, with the dialling server first', () => {
    expect(texts.name(linkOf(joined, 'gateway', 'w1'))).toBe('w1 → e1');
  });

  test('that is missing points to any server of the other cluster', () => {
    const cut = joined.link('e1', 'w1', { seenBy: 'nobody' });
    expect(texts.name(linkOf(cut, 'gateway', 'e1'))).toBe('e1 → a server in WEST');
  });
});

describe('a leaf node', () => {
  test('of another account is reported by its hub only, and nothing more can be known', () => {
    const hub = three.join('leaf', 'edge', 'n1', { seenBy: 'to', accounts: ['APP'], pool: 1 });
    expect(reported(linkOf(hub, 'leaf', 'edge'))).toEqual([
      'edge → n1',
      'up, external end',
      'Reported by n1. The other end is outside this system account and cannot be polled.',
    ]);
  });

  test('without a reported name is labelled as unnamed', () => {
    const old = three.server('n1', { names: false }).join('leaf', 'edge', 'n1', { seenBy: 'to', accounts: ['APP'] });
    expect(texts.farEnd(linkOf(old, 'leaf', 'n1'))).toBe('unnamed');
    expect(texts.name(linkOf(old, 'leaf', 'n1'))).toBe('n1 → unnamed server');
  });
});

test('a sentence about a link with an unnamed end names neither end', () => {
  const link = linkOf(joined, 'gateway', 'e1');
  expect(texts.sentence({ ...link, to: null, state: 'ended', endStatuses: ['absent', 'silent'] })).toBe(
    'One end no longer reports this link, and the other is not responding.',
  );
});

test('names are shown literally, with hidden characters escaped', () => {
  const odd = new TestTopology().mesh('C1', ['a\u202Eb', 'n2']);
  expect(texts.name(linkOf(odd, 'route', 'a\u202Eb'))).toBe('a\\u202eb – n2');
});

test('each link has a unique URL, whatever its servers are named', () => {
  const odd = new TestTopology().mesh('C1', ['a,b', 'a%2Cb', 'b']);
  const texts = odd.model().links.map(encodeLinkParam);
  expect(texts).toEqual(['route,a%2Cb,a%252Cb', 'route,a%2Cb,b', 'route,a%252Cb,b']);
});

test.each([
  [null, '—'],
  [0, '0.00 ms'],
  [0.416, '0.42 ms'],
  [9.994, '9.99 ms'],
  [9.996, '10.0 ms'],
  [24.26, '24.3 ms'],
  [99.96, '100 ms'],
  [1234.5, '1,235 ms'],
])('a round-trip time of %s ms is shown as %s', (ms, text) => {
  expect(formatRtt(ms)).toBe(text);
});

test('the data attributes of a link also count per-account connections', () => {
  expect(linkAttributes(linkOf(three, 'route', 'n1'))).toMatchObject({
    'data-kind': 'route',
    'data-from': 'n1',
    'data-to': 'n2',
    'data-link-state': 'both',
    'data-state': 'ok',
    'data-connections': 4,
    'data-outlier': 'false',
    'data-rtt': 0.3,
  });
});
