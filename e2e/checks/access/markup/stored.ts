import type { Page } from '@playwright/test';
import { headers } from 'nats.ws';
import { connectAs } from '#scripts/demo/client.ts';
import { createStream } from '#testing/account-api.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { startFrameService } from '#e2e/support/frame-tokens.ts';
import { embed, type Host } from '#e2e/support/host.ts';
import { expect } from '#e2e/support/test.ts';
import type { World } from '#e2e/support/world.ts';
import { marked, textsOf, type Witness } from './witness.ts';

/** A header's name ends at the first colon. */
const headerName = (text: string) => marked(text.replaceAll(':', ';'), 'header');

/** Stores two messages, a key and an object for each text. */
async function store({ cluster }: World, texts: readonly string[]) {
  const bucket = { allow_direct: true, allow_rollup_hdrs: true };
  await createStream(cluster, { name: 'TEXTS', subjects: ['texts.>'] });
  await createStream(cluster, { name: 'KV_texts', subjects: ['$KV.texts.>'], max_msgs_per_subject: 5, ...bucket });
  await createStream(cluster, { name: 'OBJ_texts', subjects: ['$O.texts.C.>', '$O.texts.M.>'], ...bucket });
  const app = await connectAs(cluster, 'app');
  const put = (subject: string, body: string, more = {}) =>
    app.jetstream().publish(subject, body, { ...retryingPublishOptions, ...more });
  for (const [index, text] of texts.entries()) {
    const as = (field: string) => marked(text, field);
    const lines = headers();
    lines.set(headerName(text), as('headerValue'));
    await put(`texts.${as('messageSubject')}`, as('body'), { headers: lines });
    await put('texts.json', JSON.stringify({ [text]: as('jsonValue') }));
    // Clients cannot read the value of a key with such a name, and neither can Conclave.
    await put(`$KV.texts.${text}`, '');
    await put(`$KV.texts.k${String(index)}`, as('value'));
    const info = {
      ...{ name: text, description: as('objectNote'), metadata: { [text]: as('objectValue') } },
      ...{ bucket: 'texts', nuid: 'none', size: 0, chunks: 0, digest: as('digest') },
      headers: { [as('objectHeader')]: [as('objectHeaderValue')] },
      options: { link: { bucket: 'texts', name: text } },
    };
    await put(`$O.texts.M.${entryOf(text)}`, JSON.stringify(info));
  }
  await app.close();
}

const entryOf = (name: string) => Buffer.from(name).toString('base64').replaceAll('+', '-').replaceAll('/', '_');

/** Shows each text in every field that a client of an account fills, to a tenant on real servers. */
export async function showStored(page: Page, world: World, host: Host, witness: Witness, texts: readonly string[]) {
  await store(world, texts);
  const options = { ...world.serviceOptions('admin'), accounts: [world.cluster.logins.app] };
  const service = await startFrameService(options, host.origins);
  const summaries: string[] = [];
  const embedded = await embed(page, host, {
    src: service.url,
    scopes: ['read', 'messages', 'publish', 'stream-delete'],
    height: 1600,
    getToken: () => service.issue({ account: 'APP', expiresIn: 3600 }),
    confirmAction: ({ summary }) => summaries.push(summary) < 0,
  });
  await expect.poll(embedded.state).toBe('live');
  const [main, dialog] = [embedded.frame.getByRole('main'), embedded.frame.getByRole('dialog')];
  const go = (path: string, search: Record<string, string>) =>
    embedded.call('navigate', `${path}?${String(new URLSearchParams(search))}`);

  const reader = main.getByTestId('reader');
  for (const [index, text] of texts.entries()) {
    await go('/streams/APP/TEXTS/messages', { message: String(2 * index + 1) });
    await witness.sees(text, reader, 'messageSubject', 'body');
    await reader.getByText('Headers', { exact: true }).click();
    await witness.sees(text, reader, 'headerValue');
    await witness.reads(text, 'header', () => reader.innerText(), headerName(text));
    await go('/streams/APP/TEXTS/messages', { message: String(2 * index + 2) });
    await witness.reads(text, 'jsonValue', () => reader.innerText(), JSON.stringify(marked(text, 'jsonValue')));
    await witness.reads(text, 'jsonKey', () => reader.innerText(), `${JSON.stringify(text)}\n`);
  }
  await go('/streams/APP/TEXTS/subjects', { under: 'texts' });
  for (const text of texts)
    await witness.reads(text, 'subjectList', () => main.innerText(), marked(text, 'messageSubject'));

  for (const [index, text] of texts.entries()) {
    await go('/kv/APP/texts', { key: `k${String(index)}`, filter: text });
    await witness.reads(text, 'key', () => main.getByTestId('key-row').allInnerTexts());
    await witness.sees(text, main.getByTestId('key-body'), 'value');
  }
  for (const text of texts) {
    await go('/objects/APP/texts', { object: entryOf(text), filter: text });
    const panel = main.getByTestId('object-panel');
    await witness.sees(text, panel, 'objectNote', 'objectValue', 'digest', 'objectHeader', 'objectHeaderValue');
    await witness.reads(text, 'objectKey', () => panel.getByRole('term').allInnerTexts());
    await witness.reads(text, 'object', () => main.getByTestId('object-row').allInnerTexts());
    await witness.reads(text, 'objectLink', textsOf(main.getByTestId('object-row')), nameInWidth(`texts/${text}`, 32));
    await panel.getByRole('button', { name: 'Delete…' }).click();
    await witness.reads(text, 'confirmTitle', () => dialog.getByRole('heading').innerText(), `Delete ${text}`);
    await dialog.getByLabel('Confirmation').fill(text);
    await dialog.getByRole('button', { name: 'Delete object' }).click();
    await witness.reads(text, 'hostSummary', () => summaries.at(-1), `deletes object ${text} from bucket APP/texts.`);
    await dialog.getByRole('button', { name: 'Cancel' }).click();
  }
}
