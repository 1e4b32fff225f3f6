// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { accountId, domainName } from '#domain/base/ids.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { ExportsPanel } from './exports-panel.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

const inContext = (command: string, account: string | null) => `${String(account)}: ${command}`;

it("the nats command includes the domain, without which it would create the stream in the user's own domain", () => {
  const other = { text: '', note: '' };
  const exports = { cli: { text: 'nats stream add S', note: '' }, json: other, kubernetes: other, terraform: other };
  const commandIn = (domain: string) =>
    ({ kind: 'streamCreate', account: accountId('APP'), domain: domainName(domain), config: '{}' }) as const;
  const { rerender } = render(<ExportsPanel inContext={inContext} exports={exports} command={commandIn('')} />);
  expect(screen.getByText('APP: nats stream add S')).toBeDefined();
  rerender(<ExportsPanel inContext={inContext} exports={exports} command={commandIn('edge1')} />);
  expect(screen.getByText('APP: nats --js-domain=edge1 stream add S')).toBeDefined();
});

it('shows a resource that has had two names only once one of them is chosen', () => {
  const other = { text: '', note: '' };
  const choices = {
    current: { name: 'm-nchen-1a2b', text: 'as today' },
    earlier: { name: 'm-nchen', text: 'as before' },
  };
  const exports = { cli: other, json: other, terraform: other, kubernetes: { text: 'as today', note: '', choices } };
  const command = { kind: 'streamCreate', account: accountId('APP'), domain: domainName(''), config: '{}' } as const;
  render(<ExportsPanel inContext={inContext} exports={exports} command={command} />);
  const shown = () => screen.queryByText(/^as /)?.textContent;
  fireEvent.click(screen.getByText('Kubernetes'));
  expect(shown()).toBeUndefined();
  fireEvent.click(screen.getByText('m-nchen'));
  expect(shown()).toBe('as before');
  fireEvent.click(screen.getByText('m-nchen-1a2b'));
  expect(shown()).toBe('as today');
});
