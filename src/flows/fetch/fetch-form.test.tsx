// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { loadEnglishMessages } from '#testing/messages.ts';
import { FetchForm } from './fetch-form.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

it.each([0, 1])('with field %i invalid, Fetch stays focusable, says why and fetches nothing', async (index) => {
  const onFetch = vi.fn();
  const question = () => ({ action: 'fetch', summary: '' });
  render(
    <FetchForm config={null} disabled={false} isFetching={false} {...{ question, onFetch }} onGiveUp={vi.fn()}>
      {null}
    </FetchForm>,
  );
  const [field, button] = [screen.getAllByRole('textbox')[index]!, screen.getByTestId('fetch')];
  await userEvent.type(field, 'x{Enter}');
  await userEvent.click(button);
  expect(document.activeElement).toBe(button);
  expect(screen.getByText(button.title)).not.toBe(button);
  expect([button.getAttribute('aria-disabled'), onFetch.mock.calls]).toEqual(['true', []]);
  await userEvent.type(field, '{Backspace}{Enter}');
  expect(onFetch.mock.calls).toEqual([[{ batch: 10, wait: 5000, group: null }]]);
});

it('the focus passes between Fetch and Stop waiting, and is not taken from a field', () => {
  const rest = { question: () => ({ action: 'fetch', summary: '' }), onFetch: vi.fn(), onGiveUp: vi.fn() };
  const form = (isFetching: boolean) => (
    <FetchForm config={null} disabled={false} isFetching={isFetching} {...rest}>
      {null}
    </FetchForm>
  );
  const { rerender } = render(form(false));
  screen.getByTestId('fetch').focus();
  rerender(form(true));
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Stop waiting' }));
  rerender(form(false));
  expect(document.activeElement).toBe(screen.getByTestId('fetch'));

  const field = screen.getAllByRole('textbox')[0]!;
  field.focus();
  rerender(form(true));
  expect(document.activeElement).toBe(field);
});
