// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { serverName, type ServerName } from '#domain/base/ids.ts';
import { failureImpactOf } from '#domain/cluster/failure-impact/failure-impact.ts';
import { rowsOf } from '#testing/failure-impact.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { modelFixture, type FixtureName } from '#testing/model-fixtures.ts';
import { FailureImpactLines } from './failure-impact-lines.tsx';
import { ServerPicker } from './server-picker.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

function Picker() {
  const [chosen, choose] = useState<readonly ServerName[]>([]);
  const { servers } = rowsOf(modelFixture('healthy'));
  return <ServerPicker servers={servers} chosen={new Set(chosen)} onChoose={choose} />;
}

const boxes = () => screen.getAllByRole<HTMLInputElement>('checkbox');
const checked = () => boxes().flatMap((box, index) => (box.checked ? [`n${String(index + 1)}`] : []));

describe('the list of servers to fail', () => {
  it('is operable by keyboard: zones first, then each server', async () => {
    render(<Picker />);
    await userEvent.tab();
    await userEvent.keyboard('{Enter}');
    expect(checked()).toEqual(['n1', 'n2']);
    await userEvent.tab();
    await userEvent.tab();
    await userEvent.tab();
    expect(document.activeElement).toBe(boxes()[0]);
    await userEvent.keyboard(' ');
    expect(checked()).toEqual(['n2']);
    await userEvent.tab();
    await userEvent.tab();
    await userEvent.keyboard(' ');
    expect(checked()).toEqual(['n2', 'n3']);
  });

  it('selects a whole zone, and deselects it if it was fully selected', async () => {
    render(<Picker />);
    const zone = screen.getByRole('button', { name: /az:b/ });
    await userEvent.click(boxes()[2]!);
    await userEvent.click(zone);
    expect(checked()).toEqual(['n3', 'n4']);
    expect(zone.getAttribute('aria-pressed')).toBe('true');
    await userEvent.click(zone);
    expect(checked()).toEqual([]);
  });
});

describe('the failure impact lines', () => {
  function lines(fixture: FixtureName, names: readonly string[], streamsKnown = true) {
    const { servers, metas, streams } = rowsOf(modelFixture(fixture));
    const consequence = failureImpactOf({ servers, metas, streams }, names.map(serverName));
    render(<FailureImpactLines consequence={consequence} streamsKnown={streamsKnown} />);
    const found = screen.getAllByTestId('what-if-line');
    return { consequence, of: (id: string) => found.find(({ dataset }) => dataset['line']?.startsWith(id)) };
  }

  it('cover everything that can be affected', () => {
    const { of } = lines('healthy', ['n3']);
    for (const id of ['meta', 'streams', 'data', 'consumers', 'leaders', 'connections']) expect(of(id)).toBeDefined();
    expect(of('meta')?.dataset['state']).toBe('ok');
    expect(of('meta')?.textContent).toContain('4/5 peers up · quorum 3');
    expect(of('data')?.textContent).toContain('3 streams become unreadable');
    expect(of('data')?.dataset['state']).toBe('crit');
  });

  it('say that the meta group would stop, or would elect a new leader if it survives', () => {
    expect(lines('healthy', ['n1', 'n2', 'n3']).of('meta')?.dataset['state']).toBe('crit');
    cleanup();
    expect(lines('healthy', ['n1']).of('meta')?.textContent).toContain('a new leader replaces n1');
  });

  it('make no claims about streams that have not loaded', () => {
    const { of } = lines('healthy', ['n3'], false);
    expect(of('streams')?.dataset['state']).toBe('unknown');
    expect(of('data')).toBeUndefined();
  });

  it('are unknown while disconnected', () => {
    const { of } = lines('connectionLost', ['n3']);
    expect(of('meta')?.dataset['state']).toBe('unknown');
    expect(of('streams')?.dataset['state']).not.toBe('ok');
  });
});
