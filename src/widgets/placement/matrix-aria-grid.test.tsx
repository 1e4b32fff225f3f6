// @vitest-environment jsdom
import { cleanup, render } from '@testing-library/react';
import { renderHook } from '@testing-library/react';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { arrange } from '#domain/cluster/placement/arrange.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { modelFixture, type FixtureName } from '#testing/model-fixtures.ts';
import { placed } from '#testing/placement.ts';
import { cellRefOn } from './cell-ref.ts';
import { MatrixAriaGrid } from './matrix-aria-grid.tsx';
import { linesOf } from './matrix-lines.ts';
import { useMatrixLabels } from './use-matrix-labels.ts';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

function twin(name: FixtureName, server?: string) {
  const { rows, columns } = placed(modelFixture(name));
  const lines = linesOf(arrange(rows, { group: 'account', sort: 'name', descending: false, search: '' }), true, null);
  const texts = renderHook(() => useMatrixLabels('account', 'role', () => null)).result.current;
  const selected = server === undefined ? null : cellRefOn(lines[1], server as never);
  const { container } = render(
    <MatrixAriaGrid
      lines={lines}
      first={0}
      servers={columns.map(({ name }) => name)}
      selected={selected}
      texts={texts}
      activeId="here"
    />,
  );
  return { container, rows };
}

describe('the accessible text version of the matrix', () => {
  it('gives the state of each replica under its server', () => {
    const { container, rows } = twin('oneSilent');
    const cells = [...container.querySelectorAll('[data-testid="placement-cell"]')];
    expect(cells).toHaveLength(rows.reduce((sum, row) => sum + row.cells.length, 0));
    const unresponsive = cells.filter((cell) => cell.getAttribute('data-server') === 'n3');
    expect(unresponsive.length).toBeGreaterThan(0);
    for (const cell of unresponsive) {
      expect(cell.getAttribute('data-state')).toBe('silent');
      expect(cell.textContent).toBe('n3: server not responding');
    }
  });

  it('shows nothing as healthy while disconnected', () => {
    const { container } = twin('connectionLost');
    const states = [...container.querySelectorAll('[data-testid="placement-cell"]')].map((cell) =>
      cell.getAttribute('data-state'),
    );
    expect(new Set(states)).toEqual(new Set(['unknown']));
  });

  it('includes the selected cell even if it has no replica', () => {
    const { container, rows } = twin('healthy', 'n5');
    const cell = container.querySelector('#here');
    expect(cell?.getAttribute('aria-selected')).toBe('true');
    const [row] = rows.toSorted((a, b) => (a.order < b.order ? -1 : 1));
    const has = row?.cells.some(({ server }) => server === ('n5' as never));
    expect(cell?.getAttribute('data-state') === 'empty').toBe(!has);
  });

  it('never renders names as markup, and reveals hidden characters', () => {
    const { container, rows } = twin('hostile');
    expect(container.querySelector('img, script, b')).toBeNull();
    expect(container.textContent).not.toMatch(/[\u202e\u200b]/);
    expect(container.querySelectorAll('[data-testid="placement-row"]')).toHaveLength(rows.length);
  });
});
