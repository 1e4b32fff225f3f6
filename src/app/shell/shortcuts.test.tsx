// @vitest-environment jsdom
import { cleanup, fireEvent, renderHook } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { destinations } from './nav.ts';
import { useShortcuts } from './shortcuts.ts';

const onPalette = vi.fn<() => void>();
const onHelp = vi.fn<() => void>();
const onViews = vi.fn<() => void>();
const typed = { current: '' };
const listen = () => renderHook(() => useShortcuts({ cluster: 'C1', destinations, onPalette, onHelp, onViews, typed }));
const press = (key: string, more: object = {}) => fireEvent.keyDown(document.body, { key, ...more });
const type = (text: string) => {
  for (const key of text) press(key);
};

afterEach(() => {
  cleanup();
  vi.clearAllMocks();
  document.body.replaceChildren();
  typed.current = '';
});

describe('keys typed after Ctrl-K', () => {
  it('are buffered for the palette and trigger no shortcut', () => {
    listen();
    press('k', { ctrlKey: true });
    type('g?n4');
    expect(onPalette).toHaveBeenCalledOnce();
    expect(onHelp).not.toHaveBeenCalled();
    expect(typed.current).toBe('g?n4');
  });

  it('are discarded when the palette is opened again', () => {
    listen();
    press('k', { ctrlKey: true });
    type('old');
    press('k', { metaKey: true });
    type('new');
    expect(typed.current).toBe('new');
  });

  it('are not buffered once the palette is open', () => {
    listen();
    press('k', { ctrlKey: true });
    const dialog = document.createElement('dialog');
    dialog.setAttribute('open', '');
    document.body.append(dialog);
    type('n4');
    expect(typed.current).toBe('');
  });

  it('are shortcuts again as soon as the palette has closed', () => {
    listen();
    press('k', { ctrlKey: true });
    const dialog = document.body.appendChild(document.createElement('dialog'));
    dialog.setAttribute('open', '');
    fireEvent.keyDown(dialog.appendChild(document.createElement('input')), { key: 'Escape' });
    dialog.remove();
    press('?');
    expect(onHelp).toHaveBeenCalledOnce();
  });
});

it('v opens the saved views, unless it follows g', () => {
  listen();
  type('gv');
  expect(onViews).not.toHaveBeenCalled();
  press('v');
  expect(onViews).toHaveBeenCalledOnce();
});

it('shortcuts are ignored while typing in a field', () => {
  listen();
  const field = document.body.appendChild(document.createElement('input'));
  fireEvent.keyDown(field, { key: '?' });
  expect(onHelp).not.toHaveBeenCalled();
  press('?');
  expect(onHelp).toHaveBeenCalledOnce();
});
