// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { failureImpactOf } from '#domain/cluster/failure-impact/failure-impact.ts';
import { toStaleMeta, toStaleServer, toStaleStream } from '#domain/cluster/model/stale-model.ts';
import { rowsOf } from '#testing/failure-impact.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { modelFixture, type FixtureName } from '#testing/model-fixtures.ts';
import { FailureImpactBar } from './failure-impact-bar.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

function show(fixture: FixtureName, names: readonly string[], loaded = true) {
  const { servers, metas, streams } = rowsOf(modelFixture(fixture));
  const chosen = names.map(serverName);
  const onClear = vi.fn();
  render(
    <FailureImpactBar
      servers={servers}
      metas={metas}
      streams={{ rows: loaded ? streams : [], loaded }}
      chosen={chosen}
      href="#/what-if"
      onClear={onClear}
    />,
  );
  return { onClear, expected: failureImpactOf({ servers, metas, streams }, chosen) };
}

const bar = () => screen.getByTestId('consequence-bar');

describe('the impact summary below a diagram', () => {
  it('counts the streams that would stop, matching the model', () => {
    const { expected } = show('healthy', ['n2', 'n3']);
    expect(expected.streams.stops.length).toBeGreaterThan(1);
    expect(bar().textContent).toContain(
      `2 servers selected · ${String(expected.streams.stops.length)} streams would stop`,
    );
    expect(bar().getAttribute('data-state')).toBe('crit');
    expect(bar().getAttribute('data-servers')).toBe('n2,n3');
  });

  it('says first that the meta group would stop', () => {
    show('healthy', ['n1', 'n2', 'n3']);
    expect(bar().textContent).toMatch(/^.*3 servers selected · the meta group would lose quorum/);
  });

  it('says how many leaders would move if nothing would stop', () => {
    const { expected } = show('healthy', ['n5']);
    expect(expected.streams.stops).toEqual([]);
    expect(bar().textContent).toMatch(/1 server selected · no streams would stop/);
  });

  it('counts the selected servers that are already not responding', () => {
    show('oneSilent', ['n3']);
    expect(bar().textContent).toContain('1 server is already not responding');
  });

  it('shows nothing as healthy until the streams have loaded', () => {
    show('healthy', ['n5'], false);
    expect(bar().getAttribute('data-state')).toBe('unknown');
    expect(bar().getAttribute('data-stops')).toBe('');
    expect(bar().textContent).not.toContain('would stop');
  });

  it('does not say that no streams would stop while their state is unknown', () => {
    const { servers, metas, streams } = rowsOf(modelFixture('healthy'));
    render(
      <FailureImpactBar
        servers={servers.map(toStaleServer)}
        metas={metas.map(toStaleMeta)}
        streams={{ rows: streams.map(toStaleStream), loaded: true }}
        chosen={[serverName('n2'), serverName('n3')]}
        href="#/what-if"
        onClear={vi.fn()}
      />,
    );
    expect(bar().textContent).not.toContain('would stop');
    expect(bar().textContent).toContain(`the impact on ${String(streams.length)} streams is unknown`);
  });

  it('reports an unknown impact for an unknown server', () => {
    show('healthy', ['n9']);
    expect(bar().textContent).toContain('1 server is in an unknown state');
    expect(bar().getAttribute('data-state')).not.toBe('ok');
  });

  it('links to the full failure impact and can be cleared', async () => {
    const { onClear } = show('healthy', ['n5']);
    expect(screen.getByRole('link', { name: 'Open failure impact' }).getAttribute('href')).toBe('#/what-if');
    await userEvent.click(screen.getByRole('button', { name: 'Clear' }));
    expect(onClear).toHaveBeenCalledOnce();
  });
});
