// @vitest-environment jsdom
import { fireEvent, screen } from '@testing-library/dom';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { keepFocus } from './keep-focus.ts';

let keeping: AbortController;
beforeEach(() => {
  document.body.innerHTML = `
    <main tabindex="0">
      <nav><a href="#replicas">Replicas</a></nav>
      <section aria-label="Plan"><div><button>Send</button><button>Delete</button></div></section>
    </main>`;
  // In jsdom, a document has the focus only while one of its elements has.
  vi.spyOn(document, 'hasFocus').mockReturnValue(true);
  keeping = new AbortController();
  keepFocus(keeping.signal);
});
afterEach(() => {
  keeping.abort();
  vi.restoreAllMocks();
  document.body.replaceChildren();
  document.documentElement.removeAttribute('data-by-key');
});

/** Presses a control, and returns what has the focus after its effect. */
async function focusAfter(text: string, effect: (control: HTMLElement) => void, press = fireEvent.keyDown) {
  const control = screen.getByText(text);
  control.focus();
  press(control);
  effect(control);
  await Promise.resolve();
  return document.activeElement;
}

const remove = (control: HTMLElement) => control.remove();

describe('when the control with the focus is removed', () => {
  it('its region takes the focus, and not the next button', async () => {
    expect(await focusAfter('Send', remove)).toBe(screen.getByRole('region'));
  });

  it('the next region takes it if its own is gone too', async () => {
    expect(await focusAfter('Send', () => screen.getByRole('region').remove())).toBe(screen.getByRole('main'));
  });

  it('a tab that is drawn anew keeps it', async () => {
    const redraw = () => {
      screen.getByRole('main').innerHTML = '<nav><a href="#replicas" aria-current="page">Replicas</a></nav>';
    };
    expect(await focusAfter('Replicas', redraw)).toBe(screen.getByRole('link'));
  });

  it('it stays where the page has put it', async () => {
    const handOn = (control: HTMLElement) => {
      control.remove();
      screen.getByText('Delete').focus();
    };
    expect(await focusAfter('Send', handOn)).toBe(screen.getByText('Delete'));
  });

  it('nothing happens for a user with a mouse', async () => {
    expect(await focusAfter('Send', remove, fireEvent.pointerDown)).toBe(document.body);
  });

  it('a frame does not take the focus from its host', async () => {
    vi.spyOn(document, 'hasFocus').mockReturnValue(false);
    expect(await focusAfter('Send', remove)).toBe(document.body);
  });
});
