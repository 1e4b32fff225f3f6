// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { EngineClient } from '../../state/engine/engine-client';
import { EngineProvider } from '../../state/engine/engine-context';
import { loadEnglishMessages } from '../../testing/messages';
import { Banners } from './banners';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

function show(servers: number, streams: number) {
  const engine = new EngineClient(() => ({ post: () => undefined, close: () => undefined }), 'b');
  onTestFinished(() => engine.close());
  const row = { metas: [], rounds: [], summary: { servers, streams } };
  engine.rows('cluster').listing.setState({ rows: [row as never], loaded: true });
  render(
    <EngineProvider client={engine}>
      <Banners controls />
    </EngineProvider>,
  );
}

it.each([
  [500, 10_000, undefined],
  [501, 30, 'More than 500 servers: updates may be delayed'],
  [5, 10_001, 'More than 10,000 streams: updates may be delayed'],
])('with %i servers and %i streams the banner is: %s', (servers, streams, words) => {
  show(servers, streams);
  expect(screen.queryByRole('alert')?.textContent).toBe(words);
});

it('the banner can be hidden', () => {
  show(5, 20_000);
  fireEvent.click(screen.getByRole('button', { name: 'Hide' }));
  expect(screen.queryByRole('alert')).toBeNull();
});
