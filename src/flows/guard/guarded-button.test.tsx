// @vitest-environment jsdom
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { frameSettings, type FrameSettings } from '#state/frame.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { GuardedButton } from './guarded-button.tsx';

let isVisible: boolean;
const observers = new Set<Observer>();

/** Like a browser's, it reports when it starts, and a change only when the test lets it. */
class Observer {
  readonly #callback: (entries: readonly object[], observer: Observer) => void;
  constructor(callback: (entries: readonly object[], observer: Observer) => void) {
    this.#callback = callback;
  }
  report = () => this.#callback([{ intersectionRatio: 1, isVisible }], this);
  takeRecords = () => [];
  disconnect = () => observers.delete(this);
  observe() {
    observers.add(this);
    queueMicrotask(this.report);
  }
}

const pass = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));
const note = () => screen.queryByTestId('guard-note')?.dataset['state'];
const onConfirm = vi.fn<(value: string) => void>();
const button = (value: string, refused?: string) => (
  <GuardedButton
    refused={refused}
    question={() => ({ action: 'publish', summary: value })}
    onConfirm={() => onConfirm(value)}
  />
);

async function show(confirm: FrameSettings['confirm']) {
  frameSettings.setState({ scopes: ['read', 'publish'], chrome: 'none', autoHeight: false, confirm }, true);
  const view = render(button('first'));
  await pass(0);
  return view;
}

async function press() {
  fireEvent.click(screen.getByRole('button'));
  await pass(100);
}

beforeAll(loadEnglishMessages);
beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('IntersectionObserver', Observer);
  vi.stubGlobal('IntersectionObserverEntry', { prototype: { isVisible: true } });
  isVisible = true;
  onConfirm.mockClear();
});
afterEach(() => {
  cleanup();
  frameSettings.setState(null, true);
  vi.useRealTimers();
});

it('a double click confirms once', () => {
  render(button('first'));
  for (const detail of [1, 2]) fireEvent.click(screen.getByRole('button'), { detail });
  expect(onConfirm).toHaveBeenCalledOnce();
});

it('a button works after 500 ms in sight, and not before', async () => {
  await show(null);
  await pass(499);
  await press();
  expect([note(), onConfirm.mock.calls]).toEqual(['settling', []]);
  await press();
  expect([note(), onConfirm.mock.calls]).toEqual([undefined, [['first']]]);
});

it('the 500 ms start again after any break, and when the tab comes to the front', async () => {
  await show(null);
  await pass(500);
  for (isVisible of [false, true]) act(() => observers.forEach(({ report }) => report()));
  await press();
  await pass(500);
  fireEvent(document, new Event('visibilitychange'));
  await press();
  expect([note(), onConfirm.mock.calls]).toEqual(['settling', []]);
});

it('a layer that the browser had not yet reported at the click refuses it', async () => {
  await show(null);
  await pass(500);
  isVisible = false;
  await press();
  expect([note(), onConfirm.mock.calls]).toEqual(['covered', []]);
});

function host() {
  const asked: { summary: string; signal: AbortSignal; answer: (isYes: boolean) => void }[] = [];
  const confirm: FrameSettings['confirm'] = ({ summary }, signal) =>
    new Promise((answer) => {
      asked.push({ summary, signal, answer });
      signal.addEventListener('abort', () => answer(false));
    });
  return { asked, confirm };
}

it('a yes sends what the host was asked about, once, whatever has been typed since', async () => {
  const { asked, confirm } = host();
  const { rerender } = await show(confirm);
  await press();
  rerender(button('second'));
  await press();
  asked[0]!.answer(true);
  await pass(0);
  expect([asked.map(({ summary }) => summary), onConfirm.mock.calls]).toEqual([['first'], [['first']]]);
});

it('a question is withdrawn after two minutes of silence, and when its button is refused', async () => {
  const { asked, confirm } = host();
  const { rerender } = await show(confirm);
  await press();
  await pass(120_000);
  expect(note()).toBe('unanswered');
  await press();
  rerender(button('first', 'The connection is down.'));
  await pass(0);
  expect([asked.map(({ signal }) => signal.aborted), onConfirm.mock.calls]).toEqual([[true, true], []]);
  // The refusal may pass before the user has read it.
  rerender(button('first'));
  expect(note()).toBe('withdrawn');
});
