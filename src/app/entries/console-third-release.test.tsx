// @vitest-environment jsdom
import { fireEvent, renderHook, within } from '@testing-library/react';
import { Blob as NodeBlob } from 'node:buffer';
import { readdirSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { confineStorage } from '#lib/storage.ts';
import { brokenFields } from '#testing/compatibility.ts';
import { openConsole, pass, until } from '#testing/console.tsx';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';
import fourthNames from '#testing/fourth-release/names.json';
import { releasedJson, releasedPath, releasedText } from '#testing/third-release.ts';
import stored from '#testing/third-release/local-storage.json';
import names from '#testing/third-release/names.json';
import { isUtcShown, setUtc } from '#text/locale.ts';
import { useResizedWidths } from '#ui/data-table/column-widths.ts';
import { restoreTimeZone } from '#ui/time-zone.ts';
import { useHostKind, useServerNamePrefix } from '#widgets/findings/guides/host-choice.tsx';
import { makeRouter } from '#app/router.tsx';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };

it('the preferences of the third release still apply', () => {
  // Modules remember the preferences that earlier tests of this process have read, until the holder changes.
  confineStorage(null)();
  for (const [key, value] of Object.entries(stored)) localStorage.setItem(key, value);
  onTestFinished(() => {
    localStorage.clear();
    setUtc(false);
  });
  restoreTimeZone();
  expect(isUtcShown()).toBe(true);
  const { result } = renderHook(() => [useHostKind(), useServerNamePrefix(), [...useResizedWidths('servers')]]);
  expect(result.current).toEqual(['kubernetes', 'prod-', Object.entries({ server: 217, version: 104 })]);
});

it('every page of the third and the fourth release still has its address', () => {
  const withoutNames = (path: string) => path.replaceAll(/\$\w+/g, '$');
  const today = Object.keys(makeRouter(() => null).routesByPath).map(withoutNames);
  expect([...names.pages, ...fourthNames.pages].filter((path) => !today.includes(withoutNames(path)))).toEqual([]);
});

/** Each page with the tables that it exports, in their order on it. */
const tablesByPage = {
  'overview?view=table': ['overview-servers'],
  meta: ['meta-peers'],
  servers: ['servers'],
  clients: ['clients'],
  accounts: ['accounts'],
  access: ['account-access'],
  activity: ['activity', 'audit-log'],
  topology: ['links'],
  lag: ['replica-lag'],
  consumers: ['consumers'],
  streams: ['streams'],
  kv: ['kv-buckets'],
  objects: ['object-stores'],
  'streams/APP/ORDERS/consumers': ['stream-consumers'],
  'streams/APP/ORDERS/messages': ['messages'],
  'streams/APP/ORDERS/subjects': ['subjects'],
  'streams/APP/ORDERS/replicas': ['stream-replicas', 'raft-log'],
};

it('every table of the third release is still exported with all its fields', { timeout: 300_000 }, async () => {
  const files = Object.values(tablesByPage).flatMap((tables) => tables.flatMap((one) => [`${one}.csv`, `${one}.json`]));
  expect(files.sort()).toEqual(readdirSync(releasedPath('exports/tables')).sort());
  const cluster = generateCluster({ servers: 4, streams: 0, accounts: ['APP'], imports: ['APP'] });
  addStream(cluster, 'APP', 'ORDERS', ['n1', 'n2', 'n3'], { consumers: ['worker'] }).behind.set('n3', 5);
  const { goTo } = await openConsole(code, cluster, 'overview');
  const saved: Blob[] = [];
  vi.stubGlobal('Blob', NodeBlob);
  Object.assign(URL, { createObjectURL: (content: Blob) => String(saved.push(content)), revokeObjectURL: vi.fn() });
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();

  async function exported(index: number, format: string): Promise<string> {
    const isExport = (button: Element) => (button.getAttribute('aria-label') ?? button.textContent) === 'Export';
    const buttons = () => [...document.querySelectorAll('button[popovertarget]')].filter(isExport);
    const menu = await until(() => document.getElementById(buttons()[index]!.getAttribute('popovertarget')!)!);
    // There are no popovers in jsdom.
    const toggle = (newState: string) => fireEvent(menu, Object.assign(new Event('toggle'), { newState }));
    menu.hidePopover = () => void toggle('closed');
    toggle('open');
    fireEvent.click(within(menu).getByText(`Save as ${format}`));
    await until(() => expect(saved).toHaveLength(1));
    return saved.pop()!.text();
  }

  // This word can stand in for any number.
  const withoutUnlimited = (_key: string, value: unknown) => (value === 'unlimited' ? null : value);
  const columnsOf = (csv: string) => csv.trim().split(/\r?\n/)[0]!.split(',');
  for (const [path, tables] of Object.entries(tablesByPage)) {
    await goTo(path);
    await pass(5000);
    for (const [index, table] of tables.entries()) {
      const today = JSON.parse(await exported(index, 'JSON'), withoutUnlimited) as object;
      expect(today).toMatchObject({ table });
      expect(brokenFields(releasedJson(`exports/tables/${table}.json`), today), table).toEqual([]);
      const released = columnsOf(releasedText(`exports/tables/${table}.csv`));
      expect(columnsOf(await exported(index, 'CSV')), table).toEqual(expect.arrayContaining(released));
    }
  }
});
