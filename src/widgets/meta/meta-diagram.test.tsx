// @vitest-environment jsdom
import { cleanup, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import type { ServerName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { aCluster, type TestCluster } from '#testing/builders.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { fixtureNow, modelFixture } from '#testing/model-fixtures.ts';
import { modelOf } from '#testing/replay.ts';
import { MetaDiagram } from './meta-diagram.tsx';

beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: fixtureNow });
  vi.stubGlobal(
    'ResizeObserver',
    class {
      observe() {}
      disconnect() {}
    },
  );
  await loadEnglishMessages();
});
afterEach(cleanup);

/** The selected servers, read from the diagram's own checkboxes. */
const chosen = () =>
  screen
    .queryAllByRole('checkbox')
    .filter((node) => node.getAttribute('aria-checked') === 'true')
    .map((node) => node.dataset['server']);

/** Renders the first group's diagram as the meta group page does, with the selection held by the parent. */
function Page({ model }: { model: ClusterModel }) {
  const [servers, choose] = useState<readonly ServerName[]>([]);
  const metas = [...model.metas.values()];
  const [meta] = metas;
  if (!meta) throw new Error('no meta group');
  return (
    <MetaDiagram
      meta={meta}
      metas={metas}
      servers={[...model.servers.values()]}
      pick={{ chosen: new Set(servers), onChoose: choose }}
      hrefOf={(server) => `#/servers/${server}`}
    />
  );
}

function show(model: ClusterModel) {
  render(<Page model={model} />);
}

const drawn = (cluster: TestCluster) => modelOf(cluster.poll(0), 100);
const nameOf = (element: HTMLElement) => element.getAttribute('aria-label');
const peer = (name: RegExp) => screen.getByRole('checkbox', { name });
const numerous = (count: number) =>
  aCluster().withServers(...Array.from({ length: count }, (_, index) => `nats-server-${String(index)}`));

describe('the meta group diagram', () => {
  it('shows whether each peer responds, when it was last seen and its lag', () => {
    show(modelFixture('oneSilent'));
    expect(peer(/^n1: leader, responding/).textContent).toContain('leader');
    expect(nameOf(peer(/^n3/))).toBe('n3: follower, not responding (15 s)');
    expect(peer(/^n5/).textContent).toContain('41 entries behind');
    expect(nameOf(peer(/^n2/))).toBe('n2: follower, seen 0.4 s ago, in sync');
  });

  it('says so while there is no leader', () => {
    show(modelFixture('noQuorum'));
    expect(screen.getByTestId('meta-vacant').textContent).toContain('no quorum');
    expect(screen.queryByRole('checkbox', { name: /leader/ })).toBeNull();
  });

  it('shows every peer as unknown while disconnected', () => {
    show(modelFixture('connectionLost'));
    expect(screen.getByTestId('meta-vacant').textContent).toContain('leader unknown');
    for (const node of screen.getAllByTestId('meta-peer')) expect(node.getAttribute('data-state')).toBe('unknown');
  });

  it('marks peers whose servers have never been seen', () => {
    show(drawn(aCluster().withServers('n1', 'n2', 'n3').withMembers(['n1', 'n2', 'n3', 'old-server'])));
    expect(peer(/^old-server/).textContent).toContain('no server responds as this peer');
    expect(peer(/^old-server/).getAttribute('data-ghost')).toBe('true');
  });

  it('shows every name in full, regardless of length and number of peers', () => {
    const long = 'a-very-long-name-of-a-server.with.a.domain.example';
    show(drawn(aCluster().withServers('n1', long)));
    expect(peer(/^a-very-long/).textContent).toContain(long);
    cleanup();
    show(drawn(numerous(40)));
    expect(peer(/^nats-server-39/).textContent).toContain('nats-server-39');
  });

  it.each([3, 40])('draws the leader once, in its zone, among %i other peers', (count) => {
    show(drawn(numerous(count).withServer('w1', { cluster: 'WEST' }).withMetaLeader('w1')));
    expect(screen.getByRole('button', { name: /WEST/ })).toBeDefined();
    expect(screen.getByTestId('meta-drawing').textContent.match(/w1/gu)).toHaveLength(1);
    expect(peer(/^w1/).textContent).toContain('leader');
  });

  it('lists JetStream servers outside the meta group', () => {
    show(drawn(aCluster().withServers('n1', 'n2', 'n3', 'n4').withMembers(['n1', 'n2', 'n3'])));
    expect(screen.getByTestId('meta-outsider').textContent).toContain('n4not listed as a peer by the leader');
  });
});

describe('selection in the diagram', () => {
  it('toggles peers on click', async () => {
    show(modelFixture('healthy'));
    await userEvent.click(peer(/^n2/));
    await userEvent.click(peer(/^n5/));
    expect(chosen()).toEqual(['n2', 'n5']);
    expect(peer(/^n2/).getAttribute('aria-checked')).toBe('true');
    await userEvent.click(peer(/^n2/));
    expect(chosen()).toEqual(['n5']);
  });

  it('toggles a whole zone, including the leader if it is in that zone', async () => {
    show(modelFixture('healthy'));
    await userEvent.click(peer(/^n5/));
    await userEvent.click(screen.getByRole('button', { name: /az:a/ }));
    expect(chosen().toSorted()).toEqual(['n1', 'n2', 'n5']);
    expect(screen.getByRole('button', { name: /az:a/ }).getAttribute('aria-pressed')).toBe('true');
    await userEvent.click(screen.getByRole('button', { name: /az:a/ }));
    expect(chosen()).toEqual(['n5']);
  });

  it('selects a whole cluster', async () => {
    show(drawn(aCluster().withServers('n1', 'n2').withServer('w1', { cluster: 'WEST' })));
    await userEvent.click(screen.getByRole('button', { name: 'WEST' }));
    expect(chosen()).toEqual(['w1']);
  });

  it('is a single tab stop, with arrow keys, Home and End moving between peers', async () => {
    show(modelFixture('healthy'));
    await userEvent.tab();
    expect(document.activeElement).toBe(peer(/^n1/));
    await userEvent.keyboard('{End} ');
    expect(chosen()).toEqual(['n5']);
    await userEvent.keyboard('{ArrowRight} ');
    expect(chosen()).toEqual(['n1', 'n5']);
    await userEvent.keyboard('{ArrowRight}{ArrowLeft}{Home}{Enter}');
    expect(chosen()).toEqual(['n5']);
    expect(
      within(screen.getByTestId('meta-drawing'))
        .getAllByRole('checkbox')
        .filter((it) => it.tabIndex === 0),
    ).toHaveLength(1);
  });

  it('excludes a peer whose server is unknown', () => {
    const model = drawn(aCluster().withServers('n1', 'n2', 'n3'));
    const [meta] = [...model.metas.values()];
    const nameless = { ...meta!.peers[2]!, server: null, ghost: true };
    const group = { ...meta!, peers: [...meta!.peers.slice(0, 2), nameless] };
    show({ ...model, metas: new Map([[group.domain, group]]) });
    expect(screen.getAllByRole('checkbox')).toHaveLength(2);
    expect(screen.getByTestId('meta-drawing').textContent).toContain('peer ');
  });
});
