// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import type { ImportedConfig } from '#domain/config/form/import-config.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { PastePanel } from './paste-panel.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

/** Returns the values that the panel submits, in order. */
function open(): readonly ImportedConfig<StreamConfig>[] {
  const used: ImportedConfig<StreamConfig>[] = [];
  render(<PastePanel what="stream" nameOf={({ name }) => name} onUse={(start) => used.push(start)} />);
  return used;
}

const paste = (text: string) => fireEvent.change(screen.getByLabelText('JSON'), { target: { value: text } });
const choose = (...files: readonly File[]) =>
  fireEvent.change(screen.getByLabelText('Or select a file'), { target: { files } });
const begin = () => fireEvent.click(screen.getByRole('button', { name: 'Use this configuration' }));
const saved = '{"Created": "2026-12-01T10:00:00Z", "name": "METERS", "num_replicas": 3}';

it('a field unknown to the servers is reported immediately and omitted unless the user opts in', () => {
  const used = open();
  paste(saved);
  expect(screen.getByTestId('wizard-paste').textContent).toContain('omitted by default: Created');
  begin();
  fireEvent.click(screen.getByLabelText('Send these fields anyway'));
  begin();
  expect(used.map(({ unknown }) => unknown.length)).toEqual([0, 1]);
});

it('an unreadable setting is reported and blocks the wizard from starting', () => {
  const used = open();
  paste('{"name": "S", "num_replicas": "three", "max_age": "1M"}');
  expect(
    screen.getByText(/num_replicas must be an unquoted integer.* max_age must be an unquoted integer/),
  ).toBeTruthy();
  begin();
  expect(used).toEqual([]);
  paste('{"name": "S", "num_replicas": "3", "max_age": "30d"}');
  begin();
  expect(used).toMatchObject([{ config: { replicas: 3, maxAge: 2_592_000_000_000_000 } }]);
});

it('a file is read regardless of its name', async () => {
  open();
  choose(new File([`\ufeff${saved}`], 'meta (1).inf.txt'));
  expect(await screen.findByText('METERS loaded: 2 fields are set.')).toBeTruthy();
});

it.each<[string, RegExp, readonly BlobPart[]]>([
  ['in an old code page', /Save it as UTF-8/, [new Uint8Array([0x7b, 0x22, 0x4d, 0xfc, 0x22, 0x7d])]],
  ['that is empty', /The input is empty/, ['\r\n']],
  ['of more than 1 MiB', /larger than 1 MiB/, [new Uint8Array(1024 * 1024 + 1)]],
])('a file %s is rejected with advice', async (_, texts, parts) => {
  open();
  choose(new File([...parts], 'config.json'));
  expect(await screen.findByText(texts)).toBeTruthy();
});

it('selecting several files is rejected instead of using just one', async () => {
  open();
  choose(new File([saved], 'a.json'), new File([saved], 'b.json'));
  expect(await screen.findByText(/contains several configurations/)).toBeTruthy();
});
