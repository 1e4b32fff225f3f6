import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { WebSocketServer } from 'ws';
import { servePages } from '#scripts/serve/page-server.ts';
import { productionBuild } from '#scripts/setup/build.ts';
import { logIn } from '#e2e/pages/connect-screen.ts';
import { marked, textsOf, type Witness } from './witness.ts';

/** Refuses every login, and gives the user's name as the reason. */
async function startRefusingServer() {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  server.on('connection', (socket) => {
    socket.send(Buffer.from('INFO {"server_id":"N","version":"2.15.1","proto":1,"auth_required":true}\r\n'));
    socket.once('message', (data: Buffer) => {
      const { user } = JSON.parse(/^CONNECT (.*)/.exec(String(data))?.[1] ?? '{}') as { user?: string };
      socket.send(Buffer.from(`-ERR '${user ?? ''}'\r\n`));
      socket.close();
    });
  });
  await once(server, 'listening');
  const url = `ws://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
  return { url, close: () => new Promise((resolve) => server.close(resolve)) };
}

const encoded = (fields: object) => Buffer.from(JSON.stringify(fields)).toString('base64url');

/** Shows each text on the connect page: from `config.json`, from credentials, and as a server's refusal. */
export async function showConnect(page: Page, witness: Witness, texts: readonly string[]): Promise<void> {
  const refusing = await startRefusingServer();
  const pages = await servePages({ root: productionBuild.directory, wsOrigins: [refusing.url] });
  const body = page.locator('body');
  try {
    for (const text of texts) {
      const as = (field: string) => marked(text, field);
      pages.setConfig({ servers: [{ name: as('configServer'), urls: [as('configUrl')] }], [text]: 1 });
      await page.goto(pages.url);
      await witness.sees(text, body, 'configServer');
      await witness.reads(text, 'configField', textsOf(body), `"${text}"`);
      await page.getByRole('button', { name: as('configServer') }).click();
      await witness.reads(text, 'configUrl', () => page.getByLabel('Servers').inputValue(), as('configUrl'));

      await logIn(page, refusing.url, as('refusal'), 'none');
      await witness.sees(text, page.locator('[data-problem]'), 'refusal');

      const jwt = [{ typ: 'JWT', alg: 'ed25519-nkey' }, { name: as('jwtUser'), iss: as('jwtAccount') }, {}].map(
        encoded,
      );
      await page.getByLabel('Sign in with').selectOption({ label: 'Credentials file' });
      await page.getByLabel('Credentials', { exact: true }).fill(JSON.stringify({ user_jwt: jwt.join('.') }));
      await witness.sees(text, body, 'jwtUser', 'jwtAccount');
      await page
        .getByLabel('Credentials', { exact: true })
        .fill(JSON.stringify({ user: as('contextUser'), password: 'none' }));
      await witness.sees(text, body, 'contextUser');
      await page.getByLabel('Credentials', { exact: true }).fill(JSON.stringify({ creds: `/${as('contextFile')}` }));
      await witness.sees(text, body, 'contextFile');
    }
  } finally {
    await page.goto('about:blank');
    await pages.close();
    await refusing.close();
  }
}
