// @vitest-environment jsdom
import { fireEvent, screen } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { maxAuditEntries } from '#domain/actions/audit/entry.ts';
import { localMs } from '#domain/base/time.ts';
import { addStream, generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { openConsole, pass, until } from '#testing/console.tsx';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const textOf = (id: string) => screen.getByTestId(id).textContent;

function withOrders() {
  const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'] });
  addStream(cluster, 'APP', 'OTHER', ['n1']);
  addStream(cluster, 'APP', 'ORDERS', ['n3'], { config: { subjects: ['orders.all.>'] }, consumers: ['billing'] });
  return cluster;
}

it('the filter of Streams says where a subject goes, or what is nearest', async () => {
  const { goTo } = await openConsole(code, withOrders(), 'streams?filter=orders.all.created');
  await until(() => expect(textOf('subject-route')).toMatch(/ORDERShealthy.*billing/));
  expect(textOf('stream-row')).toContain('ORDERS');
  await goTo('streams?filter=order.all.created');
  await until(() => expect(textOf('subject-route')).toContain('No stream stores itNearestorders.all.>ORDERS'));
});

it('the activity of a stream has its outage, within the time range and only there', async () => {
  const cluster = withOrders();
  const { goTo, address } = await openConsole(code, cluster, 'activity?account=APP&stream=ORDERS');
  await pass(10_000);
  nodeOf(cluster, 'n3').up = false;
  await until(() => expect(textOf('incident')).toContain('made the stream unavailable'));
  expect(textOf('activity')).toContain('Stream unavailable');

  fireEvent.click(screen.getByText('10 min'));
  await until(() => expect(address()).toContain('range=minutes'));
  await until(() => expect(document.querySelector('a[href$="/n3?range=minutes"]')).not.toBeNull());
  for (const [search, title] of [
    ['stream=OTHER', 'No events match'],
    ['stream=ORDERS&from=2020-01-01T03:10:00Z', 'The events of this time range are not all known'],
  ] as const) {
    await goTo(`activity?account=APP&${search}`);
    await until(() => screen.getByText(title));
    expect(screen.queryByTestId('incident')).toBeNull();
  }
});

it('an audit log that is cut says so, on the page and in the name of its file', async () => {
  const first = Date.parse('2020-06-01T12:00:00Z');
  const entries = Array.from({ length: maxAuditEntries }, (_, n) => ({
    id: String(first + n),
    at: localMs(first + n * 60_000),
    actor: { user: 'admin', account: null },
    command: { kind: 'webhookTest' } as const,
    request: null,
    before: { leader: null, members: [] },
    end: null,
  }));
  const audit = { load: (key: string) => Promise.resolve(key.startsWith('~') ? entries : []), put: vi.fn() };
  const { goTo } = await openConsole({ ...code, audit }, withOrders(), 'activity');
  const saved: string[] = [];
  vi.stubGlobal('URL', Object.assign(class extends URL {}, { createObjectURL: () => '', revokeObjectURL: vi.fn() }));
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
    saved.push(this.download);
  });
  onTestFinished(() => {
    click.mockRestore();
    vi.unstubAllGlobals();
  });
  const cut = /no longer has the entries from before/;
  await until(() => screen.getByText(cut));
  fireEvent.click(screen.getByText(/^Save audit log since /));
  await goTo('activity?from=2020-06-01T13:00:00Z&to=2020-06-01T13:05:00Z');
  fireEvent.click(await until(() => screen.getByText('Save audit log')));
  expect(saved).toEqual([expect.stringMatching(/-partial\.jsonl$/), expect.not.stringContaining('partial')]);

  for (const filter of ['', '&filter=purge']) {
    await goTo(`activity?from=2020-05-01T00:00:00Z&to=2020-05-31T00:00:00Z${filter}`);
    await until(() => screen.getByText(cut));
    expect(screen.queryByText(/^No (events match|changes)/)).toBeNull();
  }
});

it('a copied command runs only in the context of its cluster and account', async () => {
  await openConsole(code, withOrders(), 'streams/APP/ORDERS?action=delete');
  const { textContent } = await until(() => screen.getByText(/stream rm /));
  expect(textContent).toMatch(
    /^NATS_URL= NATS_CONTEXT="\$\{CTX_\w+_APP_\w+:\?[^}]+\}" nats \\\n {2}stream rm ORDERS --force$/,
  );
});

it('the report passes nothing until the rules have run', async () => {
  await openConsole(code, withOrders(), 'report');
  const stateOf = (id: string) => document.querySelector(`[data-item="${id}"]`)?.getAttribute('data-state');
  await until(() => expect(stateOf('meta')).toBe('unchecked'));
  await until(() => expect([stateOf('meta'), stateOf('replication')]).toEqual(['passed', 'failed']));
});
