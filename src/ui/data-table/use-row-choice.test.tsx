// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { useState } from 'react';
import { afterEach, describe, expect, it } from 'vitest';
import { useRowChoice } from './use-row-choice.ts';

afterEach(cleanup);

interface ListProps {
  readonly rows: readonly string[];
  readonly isLoading?: boolean;
  readonly isCurrent?: boolean;
}

function List({ rows, isLoading = false, isCurrent = true }: ListProps) {
  const [keys, onChange] = useState<ReadonlySet<string>>(new Set());
  const { onKeyDown, coverage } = useRowChoice({ keys, onChange, isLoading }, rows, String, isCurrent);
  return (
    <div role="grid" onKeyDown={onKeyDown}>
      {rows.map((row, at) => (
        <div key={row} data-testid={row} data-row={row} data-index={at} />
      ))}
      <output>{[coverage, ...[...keys].toSorted()].join(' ')}</output>
    </div>
  );
}

function press(row: string, key: string, held: { shiftKey?: true; ctrlKey?: true } = {}) {
  fireEvent.keyDown(screen.getByTestId(row), { key, ...held });
  return screen.getByRole('status').textContent;
}

describe('ticking rows', () => {
  it('toggles one row, or the range from the last one', () => {
    render(<List rows={['a', 'b', 'c', 'd', 'e']} />);
    expect(press('d', 'x')).toBe('some d');
    expect(press('b', 'X', { shiftKey: true })).toBe('some b c d');
    expect(press('c', ' ', { shiftKey: true })).toBe('some d');
    expect(press('d', 'ArrowDown', { shiftKey: true })).toBe('some d e');
    expect(press('d', 'Escape')).toBe('none');
  });

  it('ticks only the rows that match the filter, and keeps those that it hides', () => {
    const { rerender } = render(<List rows={['a', 'b', 'c', 'd']} />);
    press('a', 'x');
    rerender(<List rows={['c', 'd']} />);
    expect(press('d', 'X', { shiftKey: true })).toBe('some a d');
    expect(press('c', 'a', { ctrlKey: true })).toBe('all a c d');
  });

  it.each([{ isLoading: true }, { isCurrent: false }])('ticks all only once they are there, if %o', (behind) => {
    const { rerender } = render(<List rows={['a', 'b']} {...behind} />);
    expect(press('a', 'a', { ctrlKey: true })).toBe('all');
    rerender(<List rows={['b', 'c']} />);
    expect(screen.getByRole('status').textContent).toBe('all b c');
    rerender(<List rows={['b', 'c', 'd']} />);
    expect(screen.getByRole('status').textContent).toBe('some b c');
  });

  it('can take that back while it waits', () => {
    const { rerender } = render(<List rows={['a']} isLoading />);
    press('a', 'a', { ctrlKey: true });
    press('a', 'Escape');
    rerender(<List rows={['a', 'b']} />);
    expect(screen.getByRole('status').textContent).toBe('none');
  });
});
