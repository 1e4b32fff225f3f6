// @vitest-environment jsdom
import { act, cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { startI18n } from '#app/i18n/start.ts';
import type { ConnectProblem, OpError } from '#domain/session/access/errors.ts';
import type { ToEngine } from '#engine/protocol.ts';
import { idleStatus } from '#engine/session/session-holder.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { rememberedUrls } from '#state/stored/remembered-urls.ts';
import { credentialsFile } from '#testing/user-credentials.ts';
import { ConnectPage } from './connect-page.tsx';

const asked: ToEngine[] = [];

/**
 * Renders the page with an engine that gives the same response to every `connect`. `lost`: why the previous session
 * ended.
 */
function show(answer: { readonly error: OpError } | null, lost: ConnectProblem | null = null, props = {}) {
  asked.length = 0;
  const client = new EngineClient((listener) => {
    queueMicrotask(() => {
      act(() => {
        listener.message({ type: 'status', status: { ...idleStatus, problem: lost } });
      });
    });
    return {
      post: (message) => {
        asked.push(message);
        if (message.type !== 'req') return;
        queueMicrotask(() => {
          listener.message(
            answer === null
              ? { type: 'res', id: message.id, ok: true, value: null }
              : { type: 'res', id: message.id, ok: false, error: answer.error },
          );
        });
      },
      close: () => undefined,
    };
  }, 'b');
  render(
    <EngineProvider client={client}>
      <ConnectPage
        mark={null}
        servers={[]}
        installation={{ accountPrefix: '{account}' }}
        offer={null}
        settings={<button type="button">Language</button>}
        {...props}
      />
    </EngineProvider>,
  );
  return client;
}

beforeAll(startI18n);
afterEach(() => {
  cleanup();
  localStorage.clear();
});

it('a link names its cluster, and chooses its servers if the installation lists them', () => {
  const servers = ['east', 'west'].map((name) => ({ name, urls: [`wss://${name}.example.com`] }));
  show(null, null, { servers, linked: 'west' });
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Connect to cluster west');
  expect(screen.getByLabelText('Servers')).toHaveProperty('value', 'wss://west.example.com');
});

async function logIn() {
  await userEvent.type(screen.getByLabelText('Servers'), 'ws://127.0.0.1:8080');
  await userEvent.type(screen.getByLabelText('User'), 'admin');
  await userEvent.type(screen.getByLabelText('Password'), 's3cret');
  await userEvent.click(screen.getByRole('button', { name: 'Connect' }));
}

describe('the connect page', () => {
  it('sends the entered values and remembers only the URL', async () => {
    const client = show(null);
    await logIn();
    expect(asked.find((message) => message.type === 'req')).toMatchObject({
      op: 'connect',
      args: {
        urls: ['ws://127.0.0.1:8080'],
        credentials: { kind: 'password', user: 'admin', password: 's3cret' },
        inboxPrefix: null,
      },
    });
    expect(rememberedUrls()).toEqual(['ws://127.0.0.1:8080']);
    expect([sessionStorage, localStorage].map((kept) => JSON.stringify(kept)).join()).not.toContain('s3cret');
    client.close();
  });

  it('keeps the entered values on failure and shows the cause and the fix', async () => {
    const problem = { code: 'unreachable', url: 'ws://127.0.0.1:8080', detail: null } as const;
    const client = show({ error: { code: 'connect', problem } });
    await logIn();
    const alert = await screen.findByRole('alert');
    expect(alert.textContent).toContain('Could not connect to ws://127.0.0.1:8080');
    expect(alert.textContent).toContain(`allowed_origins: ["${location.origin}"]`);
    expect(screen.getByLabelText<HTMLInputElement>('Password').value).toBe('s3cret');
    expect(rememberedUrls()).toEqual([]);
    client.close();
  });

  it('shows why a session ended unexpectedly, until the next attempt', async () => {
    const client = show(null, { code: 'unreachable', url: 'ws://127.0.0.1:8080', detail: null });
    expect((await screen.findByRole('alert')).textContent).toContain('Could not connect to ws://127.0.0.1:8080');
    await logIn();
    expect(screen.queryByRole('alert')).toBeNull();
    client.close();
  });

  it('does not submit incomplete credentials and indicates that input is missing', async () => {
    const client = show(null);
    await userEvent.click(screen.getByRole('button', { name: 'Connect' }));
    expect(asked.filter((message) => message.type === 'req')).toEqual([]);
    expect(screen.getByRole('button', { name: 'Connect' }).getAttribute('aria-disabled')).toBe('true');
    client.close();
  });

  it('hides credentials pasted in a URL or as a file, and shows whose they are', async () => {
    const client = show({ error: { code: 'connect', problem: { code: 'wrongPassword', url: null, detail: null } } });
    const secrets = () =>
      [...document.querySelectorAll<HTMLInputElement>('input[type=password]')].map((one) => one.value);
    await userEvent.click(screen.getByLabelText('Servers'));
    await userEvent.paste('ws://ada:s3cret@127.0.0.1:8080');
    expect(screen.getByLabelText<HTMLTextAreaElement>('Servers').value).toBe('ws://127.0.0.1:8080');
    expect(screen.getByLabelText<HTMLInputElement>('User').value).toBe('ada');
    expect(secrets()).toEqual(['s3cret']);

    const [seed, account] = [`SU${'A'.repeat(56)}`, `A${'B'.repeat(55)}`];
    const part = (json: object) => btoa(JSON.stringify(json)).replaceAll('=', '');
    const jwt = `${part({ typ: 'JWT' })}.${part({ name: 'ada', iss: account })}.${'x'.repeat(86)}`;
    await userEvent.selectOptions(screen.getByLabelText('Sign in with'), 'Credentials file');
    await userEvent.click(screen.getByLabelText('Credentials'));
    await userEvent.paste(credentialsFile(jwt, seed));
    await userEvent.click(screen.getByRole('button', { name: 'Connect' }));
    await screen.findByRole('alert');
    expect(screen.getByRole('status').textContent).toBe(`User ada in account ${account}`);
    expect(secrets().join()).toContain(seed);
    expect(document.body.textContent).not.toContain(seed);
    client.close();
  });

  it('shows its settings in the header', () => {
    const client = show(null);
    expect(screen.getByRole('button', { name: 'Language' }).closest('header')).not.toBeNull();
    client.close();
  });

  it('explains an invalid URL as it is typed', async () => {
    const client = show(null);
    await userEvent.type(screen.getByLabelText('Servers'), 'nats://n1:4222');
    expect(screen.getByText('nats://n1:4222 must start with ws:// or wss://.')).toBeDefined();
    client.close();
  });
});
