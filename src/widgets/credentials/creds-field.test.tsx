// @vitest-environment jsdom
import { cleanup, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { startI18n } from '#app/i18n/start.ts';
import { CredsField } from './creds-field.tsx';

const context = '{\r\n"user": "ada", "password": "café"}';

beforeAll(() => startI18n());
afterEach(cleanup);

async function choose(text: string, encoding: BufferEncoding) {
  const onValue = vi.fn<(text: string) => void>();
  render(<CredsField value="" onValue={onValue} />);
  await userEvent.upload(screen.getByLabelText('Credentials file'), new File([Buffer.from(text, encoding)], 'a.json'));
  await waitFor(() => expect(onValue).toHaveBeenCalled());
  return onValue.mock.lastCall?.[0];
}

it.each(['utf8', 'utf16le'] as const)('takes a file in %s with a byte order mark', async (encoding) => {
  expect(await choose(`\ufeff${context}`, encoding)).toBe(context);
});

it.each(['latin1', 'utf16le'] as const)('refuses a file in %s without one, and says why', async (encoding) => {
  expect(await choose(context, encoding)).toBe('');
  expect(await screen.findByText(/byte order mark/)).toBeDefined();
});
