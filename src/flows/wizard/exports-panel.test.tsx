// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { accountId, domainName } from '../../domain/base/ids';
import { loadEnglishMessages } from '../../testing/messages';
import { ExportsPanel } from './exports-panel';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

it("the nats command includes the domain, without which it would create the stream in the user's own domain", () => {
  const other = { text: '', note: '' };
  const exports = { cli: { text: 'nats stream add S', note: '' }, json: other, kubernetes: other, terraform: other };
  const commandIn = (domain: string) =>
    ({ kind: 'streamCreate', account: accountId('APP'), domain: domainName(domain), config: '{}' }) as const;
  const { rerender } = render(<ExportsPanel exports={exports} command={commandIn('')} />);
  expect(screen.getByText('nats stream add S')).toBeDefined();
  rerender(<ExportsPanel exports={exports} command={commandIn('edge1')} />);
  expect(screen.getByText('nats --js-domain=edge1 stream add S')).toBeDefined();
});
